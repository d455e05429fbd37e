package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.similarity.JPlag;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay similar}: whose submissions look alike. */
@Command(
        name = "similar",
        description = {
            "Find similar submissions with JPlag.",
            "It compares each student's latest submission for a lab with that of every other student. The result also"
                    + " appears in `assay class report` afterwards.",
            "JPlag is a separate program. Download the jar with dependencies (6.0 or newer) from"
                    + " https://github.com/jplag/JPlag/releases. Assay passes it numbers instead of students' names."
        },
        exitCodeList = {
            "0:The submissions were compared.",
            "2:The lab, grade database or jar does not exist, or there are fewer than two submissions.",
            "4:JPlag failed."
        },
        footer = "  assay similar raft-election --jplag jplag.jar")
public final class SimilarCommand extends LabCommand {
    private static final int MOST_CHARS = 60;
    private static final int SHOWN = 10;

    @Parameters(paramLabel = "LAB", description = "The lab's id.")
    private String labId;

    @Mixin
    private StoreOption store;

    @Option(names = "--jplag", paramLabel = "FILE", required = true, description = "The JPlag jar with dependencies.")
    private Path jar;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            defaultValue = "similar",
            description = "The file name for JPlag's own report, which shows code side by side (default:"
                    + " ${DEFAULT-VALUE}). The file extension is added for you.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        boolean hasTests = !program.labFolders().lab(labId).manifest().goals().isEmpty();
        if (!Files.isRegularFile(jar)) {
            throw usage("%s does not exist; download JPlag from https://github.com/jplag/JPlag/releases"
                    .formatted(jar));
        }
        Path skeleton = program.checkout(labId).resolve("skeletons").resolve(labId).resolve(hasTests ? "src" : "src/main/java");
        try (Gradebook grades = store.openExisting()) {
            TreeMap<String, SubmittedSources> latest = new TreeMap<>();
            for (Attempt attempt : grades.ledger().latestByGroup(labId)) {
                grades.store().submission(attempt.digest())
                        .ifPresent(submission -> latest.put(attempt.student().id(), submission));
            }
            if (latest.size() < 2) {
                throw usage(("the grade database has submissions from %d students for %s, but a comparison needs at"
                        + " least two").formatted(
                        latest.size(), labId));
            }
            terminal.say("comparing %d submissions".formatted(latest.size()));
            Files.createDirectories(out.toAbsolutePath().getParent());
            Similarity similarity = new JPlag(jar).compare(latest, skeleton, out.toAbsolutePath());
            grades.note(labId, similarity);
            tell(similarity, latest.size());
            sameSources(latest).forEach(group -> terminal.out().println("  same   " + shown(group)));
        }
        return ExitCode.HOLDS;
    }

    private void tell(Similarity similarity, int all) {
        terminal.out().println("%s: %d submissions, %d compared".formatted(
                labId, all, all - similarity.notCompared().size()));
        similarity.pairs().stream().limit(SHOWN).forEach(pair -> terminal.out().println("  %3d %%  %s".formatted(
                pair.percent(), shown(List.of(pair.one(), pair.other())))));
        similarity.groups().forEach(group -> terminal.out().println("  group  " + shown(group)));
        if (!similarity.notCompared().isEmpty()) {
            terminal.out().println("  not compared (too small, or not Java): " + shown(similarity.notCompared()));
        }
    }

    /** Who has handed in the same sources to the byte, the skeleton too: JPlag leaves out what is too small. */
    private static List<List<String>> sameSources(SortedMap<String, SubmittedSources> latest) {
        return latest.entrySet().stream()
                .collect(Collectors.groupingBy(
                        one -> one.getValue().digest(), TreeMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
                .values().stream()
                .filter(group -> group.size() > 1)
                .toList();
    }

    private static String shown(List<String> students) {
        return students.stream().map(id -> PrintableText.line(id, MOST_CHARS)).collect(Collectors.joining(", "));
    }
}
