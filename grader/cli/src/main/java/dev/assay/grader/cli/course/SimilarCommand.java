package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.calculate.ComparedAttempts;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.similarity.JPlag;
import dev.assay.grader.course.similarity.KnownWork;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.IntakeLimits;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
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
            "It compares the attempt that counts for each student with that of every other student, and separately"
                    + " with the lab's reference and alternative solutions and with earlier terms' work. The result also"
                    + " appears in `assay class report`, and never changes a grade.",
            "JPlag is a separate program. Download the jar with dependencies (6.0 or newer) from"
                    + " https://github.com/jplag/JPlag/releases. Assay passes it numbers instead of students' names."
        },
        exitCodeList = {
            "0:The submissions were compared.",
            "2:The lab, grade database, jar or a folder does not exist, or there is nothing to compare.",
            "4:JPlag failed."
        },
        footer = "  assay similar raft-election --jplag jplag.jar")
public final class SimilarCommand extends LabCommand {
    private static final int MOST_CHARS = 60;
    private static final int SHOWN = 10;
    private static final int MAX_LINE_CHARS = 400;

    @Parameters(paramLabel = "LAB", converter = AssignmentName.class, description = "The lab's id, or the name of an assignment.")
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
                    + " ${DEFAULT-VALUE}). The file extension is added for you. Matches with solutions and earlier"
                    + " work go to FILE-known.")
    private OutputFile out;

    @Option(
            names = "--solutions",
            paramLabel = "DIR",
            description = "The solutions folder of a clone of Assay (default: that of this clone, or of the lab's pack).")
    private Path solutions;

    @Option(
            names = "--earlier",
            paramLabel = "DIR",
            description = "An earlier term's work, with one folder or archive for each submission. Repeat the option"
                    + " for several terms.")
    private List<Path> earlier = List.of();

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        LabManifest lab = program.labFolders().lab(store.course().map(file -> file.labOf(labId)).orElse(labId)).manifest();
        boolean hasTests = !lab.goals().isEmpty();
        if (!Files.isRegularFile(jar)) {
            throw usage("%s does not exist; download JPlag from https://github.com/jplag/JPlag/releases"
                    .formatted(jar));
        }
        OutputGuard guard = new OutputGuard(spec);
        for (String ending : List.of(".jplag", ".zip", "-known.jplag", "-known.zip")) {
            guard.check(Path.of(out + ending));
        }
        Path skeleton = program.checkout(lab.id()).resolve("skeletons").resolve(lab.id()).resolve(hasTests ? "src" : "src/main/java");
        try (Gradebook grades = store.asStored().openExisting()) {
            TreeMap<String, SubmittedSources> compared = new TreeMap<>();
            for (Attempt attempt : ComparedAttempts.of(grades.ledger(), labId, store.term(grades).marks(labId))) {
                grades.store().submission(attempt.graded().digest())
                        .ifPresent(submission -> compared.put(attempt.student().id(), submission));
            }
            List<KnownWork> known = knownWork(program, lab);
            if (compared.size() < (known.isEmpty() ? 2 : 1)) {
                throw usage(("the grade database has submissions from %d students for %s, but a comparison needs at"
                        + " least two, or one and a solution").formatted(
                        compared.size(), labId));
            }
            terminal.say("comparing " + Wording.count(compared.size(), "submission"));
            Files.createDirectories(out.path().toAbsolutePath().getParent());
            JPlag jplag = new JPlag(jar, terminal::say);
            Similarity.Known outside = jplag.compareWith(known, compared, skeleton, Path.of(out.path().toAbsolutePath() + "-known"));
            Similarity similarity = compared.size() == 1
                    ? new Similarity(List.of(), List.of(), List.of())
                    : jplag.compare(compared, skeleton, out.path().toAbsolutePath());
            grades.note(labId, similarity.with(outside));
            tell(similarity, compared.size());
            sameSources(compared).forEach(group -> terminal.out().println("  same   " + shown(group)));
            if (!known.isEmpty()) {
                tell(outside, List.copyOf(compared.keySet()), known.stream().map(KnownWork::name).toList());
            }
        }
        return ExitCode.HOLDS;
    }

    private List<KnownWork> knownWork(Installation program, LabManifest lab) throws IOException {
        Consumer<String> skipped = why -> terminal.say("not compared: " + PrintableText.line(why, MAX_LINE_CHARS));
        Path folder = solutions != null ? solutions : program.checkout(lab.id()).resolve("solutions");
        List<KnownWork> known = new ArrayList<>(KnownWork.solutions(folder.resolve(lab.id()), skipped));
        if (known.isEmpty() && solutions != null) {
            throw usage("--solutions: %s has no solution in %s/reference; give the solutions folder of a clone or a pack"
                    .formatted(solutions, lab.id()));
        }
        if (known.isEmpty()) {
            terminal.say(("no solutions of %s were found, so copies of them go unnoticed; pass --solutions with the"
                    + " solutions folder of a clone").formatted(lab.id()));
        }
        for (Path term : earlier) {
            List<KnownWork> found =
                    Files.isDirectory(term) ? KnownWork.earlier(term, new Intake(IntakeLimits.LARGEST).forLab(lab), skipped) : List.of();
            if (found.isEmpty()) {
                throw usage("--earlier: no submissions found in %s; give a folder with one folder or archive for each"
                        .formatted(term));
            }
            known.addAll(found);
        }
        return known;
    }

    private void tell(Similarity.Known known, List<String> students, List<String> sources) {
        terminal.out().println("compared with %s and %s; a match is a reason to read the code, and changes no grade"
                .formatted(Wording.count(known.solutions(), "solution"), Wording.count(known.earlier(), "earlier submission")));
        known.closest().forEach(match -> terminal.out().println("  %3d %%  %s and %s (%s and %s in %s-known)".formatted(
                match.percent(), shown(List.of(match.student())), PrintableText.line(match.source(), MAX_LINE_CHARS),
                JPlag.name(students.indexOf(match.student())),
                JPlag.name(students.size() + sources.indexOf(match.source())), out.path().getFileName())));
    }

    private void tell(Similarity similarity, int all) {
        terminal.out().println("%s: %d submissions, %d compared".formatted(
                labId, all, all - similarity.notCompared().size()));
        similarity.pairs().stream().limit(SHOWN).forEach(pair -> terminal.out().println("  %3d %%  %s".formatted(
                pair.percent(), shown(List.of(pair.one(), pair.other())))));
        similarity.linkedGroups().forEach(group -> terminal.out().println(
                "  group  %s (linked by pairs of at least %d %%; weakest link %d %%: %s)".formatted(
                        shown(group.students()), Similarity.GROUP_PERCENT, group.weakestLink().percent(),
                        shown(List.of(group.weakestLink().one(), group.weakestLink().other())))));
        if (!similarity.notCompared().isEmpty()) {
            terminal.out().println("  not compared (too small, or not Java): " + shown(similarity.notCompared()));
        }
    }

    /** Who has handed in the same sources to the byte, the skeleton too: JPlag leaves out what is too small. */
    private static List<List<String>> sameSources(SortedMap<String, SubmittedSources> compared) {
        return compared.entrySet().stream()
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
