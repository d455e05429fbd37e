package dev.assay.grader.authoring.importer.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.authoring.importer.assemble.SourceRoles;
import dev.assay.grader.authoring.importer.description.Coordinates;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.Jar;
import dev.assay.grader.authoring.importer.description.PomRepository;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the import reads from the files of Gradle, Maven and IntelliJ. */
class ProjectLayoutTest {
    private static final String TEST = "class BagTest { @org.junit.Test void adds() { Checks.same(new Bag()); } }";

    @TempDir
    Path folder;

    @Test
    void groovyDependenciesAreReadInEveryNotation() throws IOException {
        write("gradle.properties", "fromFile=1");
        write("lib/a.jar", "");
        write("build.gradle", """
                buildscript { dependencies { classpath 'g:plugin:1' } }
                ext { plain = '2'; versions = [inMap: '3'] }
                def both = ['g:x:1', 'g:y:1']
                repositories { maven { url 'https://example.org/repo' } }
                dependencies {
                    implementation "g:a:$fromFile", "g:b:${plain}" // not 'g:z:1'
                    api group: 'g', name: 'c',
                        version: versions.inMap
                    /* implementation 'g:z:1' */
                    compileOnly('g:d:' + project.property('fromFile')) { exclude group: 'h' }
                    testImplementation both
                    runtimeOnly 'g:e:1.+'
                    implementation platform('g:bom:4')
                    implementation 'g:f'
                    constraints { implementation 'g:f:5' }
                    implementation fileTree(dir: 'lib', include: ['*.jar'])
                    implementation "g:g:${computed()}"
                }
                sourceCompatibility = '1.8'
                """);

        ProjectDescription build = ProjectReader.build(folder);

        assertEquals("[g:a:1, g:b:2, g:c:3, g:d:1, g:f:5]", libraries(build, true));
        assertEquals("[g:x:1, g:y:1, g:e:[1,1.99999)]", libraries(build, false));
        assertEquals("[h:*:]", build.all(Field.DEPENDENCIES).get(3).exclusions().toString());
        assertEquals("[g:bom:4]", build.all(Field.PLATFORMS).toString());
        assertEquals(List.of(new Jar(folder.resolve("lib"), true)), build.all(Field.JARS));
        assertEquals(
                List.of("https://example.org/repo"),
                List.copyOf(build.settings(Field.REPOSITORIES).values()));
        assertEquals(
                Set.of("build.gradle:17: implementation \"g:g:${computed()}\" (edit \"dependencies\")"),
                Set.copyOf(build.all(Field.UNREAD)));
        assertEquals(8, build.one(Field.RELEASE).orElseThrow());
    }

    @Test
    void aKotlinSubprojectGetsItsCatalogAndWhatItsParentDeclaresForIt() throws IOException {
        write("settings.gradle.kts", """
                include("app", "core")
                project(":app").projectDir = file("labs/one")
                """);
        write("gradle/libs.versions.toml", """
                [versions]
                v = { strictly = "[1,2)", prefer = "1.5" }
                [libraries]
                my-a = { module = "g:a", version.ref = "v" }
                b = { group = "g", name = "b", version = { require = "2" } }
                c = "g:c:3"
                bom = { module = "g:bom", version = "4" }
                [bundles]
                both = ["b", "c"]
                """);
        write("buildSrc/src/main/kotlin/course.gradle.kts", "dependencies { testImplementation(\"g:course:1\") }");
        write("build.gradle.kts", """
                val shared by extra("5")
                dependencies { implementation("g:root:1") }
                subprojects { dependencies { "implementation"("g:all:${rootProject.extra["shared"]}") } }
                project(":core") { dependencies { api("g:core:1") } }
                """);
        write("labs/one/build.gradle.kts", """
                plugins { id("course") }
                java { toolchain { languageVersion.set(JavaLanguageVersion.of(17)) } }
                dependencies {
                    implementation(libs.my.a)
                    testImplementation(libs.bundles.both)
                    implementation(platform(libs.bom))
                    testImplementation("g", "split", libs.versions.v.get())
                    implementation(project(":core"))
                }
                sourceSets["main"].java.setSrcDirs(listOf("code"))
                sourceSets { named("test") { java.srcDir("code/checks") } }
                """);
        write("core/src/main/java/Item.java", "class Item {}");
        write("labs/one/code/Bag.java", "class Bag { Item first() { return null; } }");
        write("labs/one/code/checks/Checks.java", "class Checks {}");
        write("labs/one/code/checks/BagTest.java", TEST);

        ProjectDescription build = ProjectReader.build(ProjectRoot.in(folder));

        assertEquals("[g:all:5, g:a:1.5, g:core:1]", libraries(build, true));
        assertEquals("[g:course:1, g:b:2, g:c:3, g:split:1.5]", libraries(build, false));
        assertEquals("[g:bom:4]", build.all(Field.PLATFORMS).toString());
        assertEquals(Set.of(), Set.copyOf(build.all(Field.UNREAD)));
        assertEquals(17, build.one(Field.RELEASE).orElseThrow());
        assertRoles("Bag.java", "Item.java");
    }

    @Test
    void testsInAMavenModuleOfTheirOwnTestTheModuleThatTheyDependOn() throws IOException {
        write("pom.xml", "<project><modules><module>code</module><module>testing</module></modules></project>");
        write("code/pom.xml", """
                <project><artifactId>code</artifactId><build><sourceDirectory>src</sourceDirectory></build></project>""");
        write("testing/pom.xml", """
                <project><artifactId>testing</artifactId><build><testSourceDirectory>checks</testSourceDirectory></build>
                <dependencies><dependency><artifactId>code</artifactId></dependency></dependencies></project>""");
        write("code/src/Bag.java", "class Bag { int size() { return 1; } }");
        write("testing/checks/Checks.java", "class Checks {}");
        write("testing/checks/BagTest.java", TEST);

        assertRoles("Bag.java");
    }

    @Test
    void anIntelliJModuleNamesItsFoldersAndLibraries() throws IOException {
        write(".idea/libraries/gson.xml", """
                <component><library name="google.code.gson"><properties maven-id="g:gson:2"/></library></component>""");
        write("jars/a.jar", "");
        write("bag.iml", """
                <module><component><content>
                <sourceFolder url="file://$MODULE_DIR$/src"/><sourceFolder url="file://$MODULE_DIR$/spec" isTestSource="true"/>
                </content>
                <orderEntry type="library" name="google.code.gson"/><orderEntry type="library" name="global"/>
                <orderEntry type="module-library"><library><CLASSES><root url="jar://$MODULE_DIR$/jars/a.jar!/"/></CLASSES></library></orderEntry>
                <orderEntry type="module-library" scope="TEST"><library><CLASSES>
                <root url="jar://$MAVEN_REPOSITORY$/g/h/b/1.0/b-1.0.jar!/"/></CLASSES></library></orderEntry>
                </component></module>""");
        write("src/Bag.java", "class Bag { int size() { return 1; } }");
        write("spec/Checks.java", "class Checks {}");
        write("spec/BagTest.java", TEST);

        ProjectDescription build = ProjectReader.build(folder);

        assertEquals("[g:gson:2]", libraries(build, true));
        assertEquals("[g.h:b:1.0]", libraries(build, false));
        assertEquals(List.of(new Jar(folder.resolve("jars/a.jar"), true)), build.all(Field.JARS));
        assertTrue(Set.copyOf(build.all(Field.UNREAD)).toString().contains("library global"), build.toString());
        assertRoles("Bag.java");
    }

    @Test
    void aTestFixtureIsAHelperOfTheTests() throws IOException {
        write("src/main/java/Bag.java", "class Bag { int size() { return 1; } }");
        write("src/testFixtures/java/Checks.java", "class Checks {}");
        write("src/test/java/BagTest.java", TEST);

        assertRoles("Bag.java");
    }

    private static String libraries(ProjectDescription build, boolean forMain) {
        return build.all(Field.DEPENDENCIES).stream()
                .filter(one -> one.isForMain() == forMain)
                .map(Coordinates::toString)
                .distinct()
                .toList()
                .toString();
    }

    private void assertRoles(String... solution) throws IOException {
        ProjectDescription description = ProjectReader.read(
                new ImportOptions(
                        folder,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false),
                PomRepository.NONE);
        JUnitSources lab = new SourceRoles(
                        description,
                        new ProjectFiles(description),
                        Surefire.ALL,
                        EarlierImport.NONE,
                        Set.of(),
                        Set.of(),
                        new Notes())
                .sources();
        assertEquals(
                List.of(solution),
                lab.reference().stream().map(JUnitSources.Source::path).toList());
        assertEquals(
                List.of("BagTest.java", "Checks.java"),
                lab.publicTests().sources().stream()
                        .map(JUnitSources.Source::path)
                        .toList());
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
