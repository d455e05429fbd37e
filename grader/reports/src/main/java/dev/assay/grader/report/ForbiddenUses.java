package dev.assay.grader.report;

import dev.assay.grader.lab.Capability;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorecard.Refusal;
import dev.assay.grader.score.Scorecard.TestScore;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Separates the forbidden uses that tests reached from the others. It reads only the reader's own scorecard, so it cannot
 * reveal where a hidden test stopped: if that place is withheld, every use counts as reached.
 */
public final class ForbiddenUses {
    private static final String RULE = "FORBIDDEN";

    /** A stored scorecard names the refused class only in the message. The group is its outermost class. */
    private static final Pattern REFUSED_CLASS =
            Pattern.compile("(?:^| )([a-z][a-z0-9.]*\\.[A-Z]\\w*)[\\w.]*(?:, which)? may not be used");

    private ForbiddenUses() {}

    /** The uses that a report explains in full: those that a test may have reached, or all if no test could run. */
    public static List<Refusal> reached(Scorecard card) {
        return card.status() == Scorecard.Status.UNGRADABLE
                ? card.refusals()
                : card.refusals().stream()
                        .filter(use -> card.tests().stream().anyMatch(test -> mayHaveReached(test, use, card)))
                        .toList();
    }

    /** The line about all other uses, in a report that is read in the student's project; empty if there are none. */
    public static Optional<String> summary(Scorecard card, boolean isCheck) {
        return isCheck || Advice.hasAssayProject(card)
                ? summary(card, isCheck, "./assay check --all")
                : unreached(card, false).map(text -> text + ".");
    }

    static Optional<String> summary(Scorecard card, boolean isCheck, String command) {
        return unreached(card, isCheck).map(text -> "%s; see `%s`.".formatted(text, command));
    }

    private static Optional<String> unreached(Scorecard card, boolean isCheck) {
        int count = card.refusals().size() - reached(card).size();
        String text = isCheck || card.max() == 0 ? "A hidden test could reach %s and fail" : "No test reached %s";
        String uses = count
                + (count < card.refusals().size() ? " more" : "")
                + (count == 1 ? " forbidden use" : " forbidden uses");
        return count == 0 ? Optional.empty() : Optional.of(text.formatted(uses));
    }

    /** Tells staff how to allow the JDK classes of these uses; empty if there are none, or the runtime cannot allow them. */
    public static Optional<String> howToAllow(Scorecard card, List<Refusal> uses) {
        List<String> classes = uses.stream()
                .flatMap(use -> REFUSED_CLASS.matcher(use.message()).results())
                .map(match -> match.group(1))
                .filter(name ->
                        ClassLoader.getPlatformClassLoader().getResource(name.replace('.', '/') + ".class") != null)
                .distinct()
                .toList();
        return classes.isEmpty() || !card.lab().has(Capability.UNMODIFIED_LIBRARIES)
                ? Optional.empty()
                : Optional.of(
                        "to allow this, add to lab.json or extend its list: \"libraryClasses\": [\"%s\"] (whole classes, which may let students forge results)"
                                .formatted(String.join("\", \"", classes)));
    }

    private static boolean mayHaveReached(TestScore test, Refusal use, Scorecard card) {
        if (!test.hasFailed() || !test.rule().orElse(RULE).equals(RULE)) {
            return false;
        }
        int line = test.line().orElse(0);
        // If no use is listed at the line where the test stopped, any use in that file can be the cause.
        return test.file().isEmpty()
                || (isInFileOf(test, use)
                        && (use.line() == line
                                || card.refusals().stream()
                                        .noneMatch(other -> other.line() == line && isInFileOf(test, other))));
    }

    /** A test names a file by its package, which need not be the folder in which it was submitted. */
    private static boolean isInFileOf(TestScore test, Refusal use) {
        String file = test.file().orElseThrow();
        return ("/" + use.file()).endsWith("/" + file.substring(file.lastIndexOf('/') + 1));
    }
}
