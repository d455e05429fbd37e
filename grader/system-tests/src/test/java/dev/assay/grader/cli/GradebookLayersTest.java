package dev.assay.grader.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Data flows one way through {@code grader/course}. {@link HouseTest} forbids cycles between its packages. */
@Tag("slow")
@Tag("architecture")
class GradebookLayersTest {
    private static final String ROOT = "dev.assay.grader.course";
    private static final int MAX_ROOT_FILES = 10;

    /** What each layer may use besides itself, the model and the root package. */
    private static final Map<String, Set<String>> LAYERS = Map.ofEntries(
            Map.entry("model", Set.of()),
            Map.entry("people", Set.of()),
            Map.entry("read", Set.of("people")),
            Map.entry("store", Set.of("people", "read")),
            Map.entry("calculate", Set.of("people")),
            Map.entry("write", Set.of("people", "read", "store", "calculate")),
            Map.entry("grading", Set.of("store")),
            Map.entry("similarity", Set.of("read")),
            Map.entry("convert", Set.of("people", "read", "store", "calculate")),
            Map.entry("update", Set.of("people", "read", "store", "calculate", "write", "grading", "convert")),
            Map.entry("github", Set.of("people", "store", "calculate", "grading", "update")),
            Map.entry("decide", Set.of("people", "store", "calculate", "update")),
            Map.entry(
                    "workflow",
                    Set.of("store", "calculate", "write", "grading", "update", "github", "decide", "convert")),
            Map.entry(
                    "serving",
                    Set.of(
                            "people",
                            "read",
                            "store",
                            "calculate",
                            "write",
                            "grading",
                            "update",
                            "decide",
                            "workflow")));

    private static final JavaClasses MODULE =
            HouseTest.GRADER.that(describe("are in the gradebook", GradebookLayersTest::isInModule));

    private static boolean isInModule(JavaClass type) {
        return (type.getPackageName() + ".").startsWith(ROOT + ".");
    }

    /** Empty for the root package. */
    private static String layer(JavaClass type) {
        return type.getPackageName().substring(ROOT.length()).replaceFirst("^\\.(\\w+).*", "$1");
    }

    @Test
    void eachLayerUsesOnlyThoseBeforeIt() {
        Set<String> forbidden = new TreeSet<>();
        for (JavaClass type : MODULE) {
            String own = layer(type);
            assertTrue(own.isEmpty() || LAYERS.containsKey(own), type + " is in no layer");
            type.getDirectDependenciesFromSelf().stream()
                    .map(use -> use.getTargetClass().getBaseComponentType())
                    .filter(GradebookLayersTest::isInModule)
                    .filter(used ->
                            !List.of(own, "", own.isEmpty() ? "" : "model").contains(layer(used))
                                    && !LAYERS.getOrDefault(own, Set.of()).contains(layer(used)))
                    .forEach(used -> forbidden.add(type.getName() + " uses " + used.getName()));
        }
        assertEquals(Set.of(), forbidden);
    }

    @Test
    void theRootPackageIsSmall() {
        assertTrue(MODULE.stream()
                        .filter(type -> layer(type).isEmpty() && type.isTopLevelClass())
                        .count()
                <= MAX_ROOT_FILES);
    }

    @Test
    void onlyTheStoreAndItsConversionHaveSql() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".store..", ROOT + ".convert..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "org.sqlite..", "org.postgresql..", "com.zaxxer..")
                .check(HouseTest.GRADER);
    }

    @Test
    void theModelAndTheCalculationDoNoInputOrOutput() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".model..", ROOT + ".people..", ROOT + ".calculate..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.(net\\.(?!URI$).*|nio\\.channels\\..*|nio\\.file\\.(?!Path$).*|io\\.(?!File$|Serializable$).*|lang\\.(System|Process.*|Runtime))"
                                + "|dev\\.assay\\.grader\\.input\\.(\\w+\\.TextFile|io\\.(Folders|Bundle|PublishedFolder))")
                .check(MODULE);
    }

    @Test
    void theCalculationAsksNoClock() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".people..", ROOT + ".calculate..")
                .should()
                .callMethodWhere(
                        describe("asks for the time", call -> call.getName().equals("now")))
                .check(MODULE);
    }
}
