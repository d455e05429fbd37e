package dev.assay.grader.authoring.importer.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.authoring.importer.assemble.CompilableSources;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.libraries.ProjectTools;
import dev.assay.grader.core.pack.JUnitSources.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildFilesTest {
    @TempDir
    Path folder;

    @Test
    void aReleaseFitsOnlySourcesThatUseNothingNewer() {
        List<Source> sources =
                List.of(new Source("A.java", "A.java", "public class A { Object all = java.util.List.of(); }"));
        assertEquals(
                List.of(false, true),
                List.of(
                        CompilableSources.compilesAs(8, sources, List.of()),
                        CompilableSources.compilesAs(11, sources, List.of())));
    }

    @Test
    void aModuleInheritsVersionsAndTheReleaseFromItsParent() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), """
                <project><artifactId>course</artifactId><properties><v>2.1</v><maven.compiler.release>11</maven.compiler.release></properties>
                <dependencyManagement><dependencies><dependency><groupId>g</groupId><artifactId>a</artifactId><version>${v}</version>
                </dependency></dependencies></dependencyManagement></project>""");
        Path module = Files.createDirectory(folder.resolve("module"));
        Files.writeString(module.resolve("pom.xml"), """
                <project><parent><artifactId>course</artifactId></parent>
                <dependencies><dependency><groupId>g</groupId><artifactId>a</artifactId></dependency></dependencies></project>""");

        ProjectDescription build = ProjectReader.build(module);

        assertEquals("[g:a:2.1]", build.all(Field.DEPENDENCIES).toString());
        assertEquals(11, build.one(Field.RELEASE).orElseThrow());
    }

    @Test
    void checkstyleIsNoticedInGradleAndMaven() throws IOException {
        Map<String, Boolean> scripts = Map.of(
                "plugins { id 'checkstyle' }", true,
                "plugins {\n    java\n    checkstyle\n}", true,
                "apply plugin: \"checkstyle\"", true,
                "// id 'checkstyle'", false);
        for (Map.Entry<String, Boolean> script : scripts.entrySet()) {
            Files.writeString(folder.resolve("build.gradle"), script.getKey());
            assertEquals(script.getValue(), ProjectReader.build(folder).is(Field.CHECKSTYLE), script.getKey());
        }
        Files.writeString(folder.resolve("pom.xml"), """
                <project><build><plugins><plugin><artifactId>maven-checkstyle-plugin</artifactId></plugin></plugins></build></project>""");
        assertTrue(ProjectReader.build(folder).is(Field.CHECKSTYLE));
    }

    @Test
    void classifiersExclusionsAndRepositoriesAreRead() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), """
                <project><repositories><repository><id>course</id><url>file:${basedir}/repo</url></repository></repositories>
                <dependencies><dependency><groupId>g</groupId><artifactId>a</artifactId><version>1</version>
                <classifier>jdk15</classifier><exclusions><exclusion><groupId>h</groupId><artifactId>*</artifactId>
                </exclusion></exclusions></dependency></dependencies></project>""");

        ProjectDescription build = ProjectReader.build(folder);

        assertEquals("jdk15", build.all(Field.DEPENDENCIES).getFirst().classifier());
        assertEquals(
                "[h:*:]", build.all(Field.DEPENDENCIES).getFirst().exclusions().toString());
        assertEquals(Map.of("course", "file:" + folder + "/repo"), build.settings(Field.REPOSITORIES));
    }

    @Test
    void surefireSelectsByItsDefaultPatterns() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project/>");

        assertEquals(
                List.of("TestA", "p.ATest", "p.q.ATests", "ATestCase"),
                Stream.of("TestA", "p.ATest", "p.q.ATests", "ATestCase", "CalcIT", "Test.Scratch", "ATest$InnerTest")
                        .filter(ProjectReader.build(folder).one(Field.SELECTION).orElseThrow()::selects)
                        .toList());
    }

    @Test
    void surefiresSettingsAreAppliedOrListedAsIgnored() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), """
                <project><properties><excludedGroups>slow, staff</excludedGroups></properties>
                <build><plugins><plugin><artifactId>maven-surefire-plugin</artifactId><configuration>
                <includes><include>**/*Check.java, !Old*</include><include>%regex[.*Spec.class]</include></includes>
                <excludes><exclude>p.staff.*Check</exclude><exclude>**/drafts/**</exclude></excludes>
                <argLine>-Xmx4g -Dsize=3 -Duser.language=de</argLine><workingDirectory>data</workingDirectory>
                <systemPropertyVariables><input>${project.basedir}/in</input></systemPropertyVariables>
                </configuration></plugin></plugins></build></project>""");

        ProjectDescription build = ProjectReader.build(folder);

        assertEquals(
                List.of("p.ACheck", "BSpec"),
                Stream.of("p.ACheck", "BSpec", "OldCheck", "p.staff.ACheck", "p.drafts.q.ACheck", "ATest")
                        .filter(build.one(Field.SELECTION).orElseThrow()::selects)
                        .toList());
        assertEquals(
                List.of("slow", "staff"),
                build.one(Field.SELECTION).orElseThrow().excludedGroups());
        assertEquals(Map.of("input", "./in", "size", "3"), build.settings(Field.PROPERTIES));
        assertEquals(
                Set.of("-Xmx4g", "the property user.language", "workingDirectory"),
                Set.copyOf(build.all(Field.IGNORED)));
    }

    @Test
    void aGradleScriptIsReadForCoordinatesThatAreWrittenOut() throws IOException {
        Files.writeString(folder.resolve("build.gradle"), """
                def v = '3'
                implementation "g:a:$v"
                // implementation 'g:unused:1'
                testImplementation group: 'org.junit.jupiter', name: 'junit-jupiter', version: '6.0.1'
                """);

        ProjectDescription build = ProjectReader.build(folder);

        assertEquals(
                "[g:a:3, org.junit.jupiter:junit-jupiter:6.0.1]",
                build.all(Field.DEPENDENCIES).toString());
        assertEquals(Optional.of(true), ProjectTools.declaresJUnit6(build, List.of()));
    }

    @Test
    void gradlesTestTaskSelectsByTagsAndItsCompilerDeclaresTheEncoding() throws IOException {
        Files.writeString(folder.resolve("build.gradle"), """
                tasks.withType(JavaCompile).configureEach { options.encoding = 'Cp1250' }
                compileTestJava.options.encoding = 'UTF-8'
                tasks.named('test') { useJUnitPlatform { excludeTags 'staff', 'slow'; includeTags("fast") } }
                tasks.register('staffTest', Test) { useJUnitPlatform { includeTags 'staff' } }
                """);

        ProjectDescription build = ProjectReader.build(folder);

        Surefire selection = build.one(Field.SELECTION).orElseThrow();
        assertEquals(
                List.of(List.of("fast"), List.of("staff", "slow")),
                List.of(selection.groups(), selection.excludedGroups()));
        assertEquals(List.of("Cp1250"), build.all(Field.ENCODING));
        assertEquals(List.of("UTF-8"), build.all(Field.TEST_ENCODING));
    }
}
