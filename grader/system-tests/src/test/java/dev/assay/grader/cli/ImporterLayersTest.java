package dev.assay.grader.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The importer's packages are small layers, and a lab is built only from the description of its project. */
@Tag("slow")
@Tag("architecture")
class ImporterLayersTest {
    private static final String IMPORTER = "dev.assay.grader.authoring.importer";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(IMPORTER);

    /** The readers come last, so nothing that builds a lab can ask them. */
    private static final List<String> LAYERS = List.of(
            ".description",
            ".files",
            ".cases",
            ".libraries",
            ".stack",
            ".assemble",
            ".cheats",
            ".trial",
            ".review",
            "",
            ".gradle",
            ".read");

    @Test
    void aLayerUsesOnlyEarlierLayers() {
        for (int i = 1; i < LAYERS.size(); i++) {
            assertUsesNone(LAYERS.get(i - 1), LAYERS.subList(i, LAYERS.size()));
        }
    }

    @Test
    void readersBuildNothing() {
        for (String readers : List.of(".gradle", ".read")) {
            assertUsesNone(readers, List.of(".assemble", ".cheats", ".trial", ".review", ""));
        }
    }

    @Test
    void everyPackageIsALayerOfAtMostTwentyFiles() {
        CLASSES.stream()
                .filter(JavaClass::isTopLevelClass)
                .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()))
                .forEach((name, files) -> {
                    assertTrue(LAYERS.contains(name.substring(IMPORTER.length())), name + " is not a layer");
                    assertTrue(files <= 20, name + " has " + files + " files");
                });
    }

    private static void assertUsesNone(String layer, List<String> others) {
        noClasses()
                .that()
                .resideInAPackage(IMPORTER + layer)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others.stream().map(IMPORTER::concat).toArray(String[]::new))
                .check(CLASSES);
    }
}
