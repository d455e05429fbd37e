package dev.assay.grader.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.ProjectSettings;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Architecture rules that keep decisions on types, instead of on the kind of lab or the wording of a message. */
@Tag("slow")
@Tag("architecture")
class TypedDecisionsTest {
    private static final JavaClasses GRADER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.assay.grader");

    private static final Set<String> MESSAGES = Set.of("message", "getMessage", "statement", "reason");
    private static final Set<String> SEARCHES = Set.of("contains", "startsWith", "endsWith", "matches");

    @Test
    @DisplayName("one class in a module asks for the kind of a lab, and the others ask for a capability")
    void kind() {
        noClasses()
                .that(areNot("ManifestWriter", "AdmissionCheck", "KindChecks", "StudentPackage"))
                .should()
                .callMethod(LabManifest.class, "isJUnit")
                .check(GRADER);
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.assay.grader.input.lab")
                .should()
                .callMethod(ProjectSettings.class, "allowsExit")
                .check(GRADER);
    }

    @Test
    @DisplayName("only the manifest, the allow-lists, the choice of a runtime and the cache training name a runtime")
    void runtime() {
        noClasses()
                .that(areNot("AllowList", "Replacements", "AllowedPage", "RuntimeChoice", "JUnitTraining"))
                .and()
                .resideOutsideOfPackage("dev.assay.grader.input.lab")
                .should()
                .accessFieldWhere(describe(
                        "names a runtime",
                        access -> access.getTargetOwner().isEquivalentTo(JUnitRuntime.class)
                                && access.getTarget().getRawType().isEquivalentTo(JUnitRuntime.class)))
                .check(GRADER);
    }

    @Test
    @DisplayName("nothing searches a message, except to add advice to an error of the Java compiler")
    void messages() {
        var rule = noClasses()
                .that(areNot("JavacMessages", "JUnitBuild"))
                .and()
                .resideInAnyPackage("dev.assay.grader..", "dev.assay.exam..")
                .should()
                .callMethodWhere(describe("searches a message", TypedDecisionsTest::searchesMessage));
        rule.check(GRADER);
        rule.check(HouseTest.LABS);
    }

    /** ArchUnit does not follow values, so this finds a search on the line that reads the message. */
    private static boolean searchesMessage(JavaMethodCall call) {
        return call.getTargetOwner().isEquivalentTo(String.class)
                && SEARCHES.contains(call.getName())
                && call.getOrigin().getMethodCallsFromSelf().stream()
                        .filter(other -> other.getLineNumber() == call.getLineNumber())
                        .filter(other -> other.getTarget().getRawReturnType().isEquivalentTo(String.class))
                        .map(JavaAccess::getName)
                        .anyMatch(MESSAGES::contains);
    }

    /** Classes other than those with these simple names and the classes inside them. */
    private static DescribedPredicate<JavaClass> areNot(String... names) {
        return describe(
                "are not " + String.join(" or ", names),
                type -> !Set.of(names).contains(type.getName().replaceAll(".*\\.|\\$.*", "")));
    }
}
