package dev.assay.grader.questions.repair;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.course.write.CsvText;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.IntakeReport;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Parallel;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.sandbox.examine.Jobs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The marks of a class's returned exams. A student whose work has no reliable result gets no mark, so the gradebook
 * withholds the grade instead of counting a zero.
 *
 * @param results in the order of the papers
 * @param returned the papers to which an upload was assigned, whether or not it was marked
 * @param problems what was not marked, each with the reason
 * @param absent the students who have a paper, but no upload that was assigned to it
 */
public record ExamMarking(
        Map<Paper, RepairResult.Marked> results, List<Paper> returned, List<String> problems, List<Student> absent) {
    /** The rubric item that the table of points has. */
    public static final String ITEM = "repair exam";

    private static final List<String> HEADER =
            List.of("student", "name", "item", "points", "reason", "tasks", "code", "changed lines");
    private static final String REMEDY = "fix that in the upload and mark again, or mark by hand";

    /**
     * Marks a download, several students at a time. Code that an earlier run has marked is not tested again.
     *
     * @param wasSubmitted whether the sources with a digest were submitted to a lab
     * @param progress is told whose turn it is, and how many students came before
     */
    public static ExamMarking of(
            ExamLab lab,
            ExamFolder folder,
            UploadFinder download,
            ClassList people,
            Predicate<String> wasSubmitted,
            ObjIntConsumer<Student> progress)
            throws IOException, UnusableDataException {
        List<Paper> papers = folder.papers();
        ReturnedWork work = ReturnedWork.of(download, papers, people);
        Intake intake = LabIntake.of(lab.lab());
        Map<Paper, RepairResult.Marked> marked = new ConcurrentHashMap<>();
        AtomicInteger begun = new AtomicInteger();
        List<String> problems = new ArrayList<>(work.problems());
        Parallel.map(List.copyOf(work.latest().keySet()), Jobs.forLabs(List.of(lab.lab())), paper -> {
                    synchronized (begun) {
                        progress.accept(paper.student(), begun.getAndIncrement());
                    }
                    Upload upload = work.latest().get(paper);
                    try {
                        Intake.Received received = intake.receive(upload.path());
                        RepairResult.Marked result =
                                mark(lab, folder, paper, received, ReturnedWork.otherWork(download, upload));
                        requireExamWork(paper, received.sources().orElseThrow(), result, wasSubmitted);
                        marked.put(paper, result);
                        return Optional.<String>empty();
                    } catch (Rejected | UnusableDataException | UserFacingException unmarked) {
                        return Optional.of("%s was not marked: %s"
                                .formatted(paper.student().label(), unmarked.getMessage()));
                    } catch (IOException e) {
                        throw new UncheckedIOException("a mark cannot be stored", e);
                    }
                })
                .forEach(problem -> problem.ifPresent(problems::add));
        Map<Paper, RepairResult.Marked> results = new LinkedHashMap<>();
        papers.stream().filter(marked::containsKey).forEach(paper -> results.put(paper, marked.get(paper)));
        List<Paper> returned = papers.stream()
                .filter(paper -> !work.absent().contains(paper.student()))
                .toList();
        return new ExamMarking(results, returned, problems, work.absent());
    }

    private static RepairResult.Marked mark(
            ExamLab lab, ExamFolder folder, Paper paper, Intake.Received upload, List<String> otherWork)
            throws IOException, UnusableDataException {
        IntakeReport report = upload.report();
        SubmittedSources code = upload.sources()
                .orElseThrow(() -> new UnusableDataException(
                        "the upload has no sources that could be read (%s); it should have only their folder `tasks`"
                                .formatted(report.doubts().stream()
                                        .map(doubt -> doubt.replaceFirst("; submit .*", ""))
                                        .collect(Collectors.joining("; ")))))
                .program();
        if (code.files().stream().anyMatch(paper::isForeign)) {
            throw new UnusableDataException(
                    "the code is from another student's tasks, or from another exam; check the upload, and --key");
        }
        if (report.isStarter() || code.files().stream().noneMatch(paper::hasTypeOf)) {
            throw new UnusableDataException(
                    "the upload has none of the code that the student was given; ask for their folder `tasks`");
        }
        String digest =
                Sha256.hex(String.join("\n", lab.identity(), paper.code().toString(), code.digest())
                        .getBytes(StandardCharsets.UTF_8));
        Optional<RepairResult> stored = folder.result(digest);
        RepairResult result = stored.orElseGet(() -> new RepairCheck(lab, paper.code()).mark(code.files()));
        if (stored.isEmpty()) {
            folder.add(digest, result);
        }
        List<String> doubts = Stream.concat(
                        Stream.concat(otherWork.stream(), report.doubts().stream()),
                        report.copies().stream()
                                .map(copy -> copy.place() + " is a second version of the code, and only one may stay"))
                .toList();
        return switch (result) {
            case RepairResult.Undecided(String question) ->
                throw unmarked(Stream.concat(Stream.of(question), doubts.stream()));
            case RepairResult.Marked marked -> {
                if (marked.count(RepairResult.Status.REPAIRED) < marked.tasks().size() && !doubts.isEmpty()) {
                    throw unmarked(doubts.stream());
                }
                yield marked;
            }
        };
    }

    /** The folder of the lab itself never had the bugs, so it would pass for three repairs. */
    private static void requireExamWork(
            Paper paper, SubmittedSources sources, RepairResult.Marked result, Predicate<String> wasSubmitted)
            throws UnusableDataException {
        boolean hasNoBug =
                result.count(RepairResult.Status.REPAIRED) == result.tasks().size();
        if (sources.files().stream().noneMatch(paper::isIssued) && (hasNoBug || wasSubmitted.test(sources.digest()))) {
            throw new UnusableDataException(
                    ("the upload may be the lab's folder, because no source has the line `%s`; ask for their folder"
                                    + " `tasks`, or add that line if this is their exam work")
                            .formatted(paper.stamp()));
        }
    }

    private static UnusableDataException unmarked(Stream<String> reasons) {
        return new UnusableDataException(reasons.collect(Collectors.joining("; ", "", "; " + REMEDY)));
    }

    /**
     * Whether every student of an earlier {@link #csv} has an upload in this download. One whose upload is not marked
     * now loses the earlier row, because its points were not earned with this upload under these rules.
     */
    public boolean covers(String earlier, ClassList people) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        returned.forEach(paper -> rows.add(rowStart(paper, people)));
        return rowStarts(CsvText.forSpreadsheet(rows)).containsAll(rowStarts(earlier));
    }

    private static List<String> rowStart(Paper paper, ClassList people) {
        Student student = people.owner(paper.account()).map(Person::student).orElse(paper.student());
        return List.of(student.id(), student.name(), ITEM);
    }

    private static Set<String> rowStarts(String csv) {
        return csv.lines()
                .filter(row -> row.contains(ITEM))
                .map(row -> row.substring(0, row.lastIndexOf(ITEM)))
                .collect(Collectors.toSet());
    }

    /** The table of points, as a rubric. Each task is worth a third of {@code maxPoints}. */
    public String csv(BigDecimal maxPoints, ClassList people) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        results.forEach((paper, result) -> {
            int repaired = result.count(RepairResult.Status.REPAIRED);
            BigDecimal points = maxPoints
                    .multiply(BigDecimal.valueOf(repaired))
                    .divide(BigDecimal.valueOf(result.tasks().size()), 2, RoundingMode.HALF_UP);
            List<String> row = new ArrayList<>(rowStart(paper, people));
            row.addAll(List.of(
                    points.stripTrailingZeros().toPlainString(),
                    "%d of %d tasks repaired".formatted(repaired, result.tasks().size()),
                    result.tasks().stream().map(RepairResult.Status::words).collect(Collectors.joining(" / ")),
                    paper.isFallback() ? "staff" : "own",
                    Integer.toString(result.changedLines())));
            rows.add(row);
        });
        return CsvText.forSpreadsheet(rows);
    }
}
