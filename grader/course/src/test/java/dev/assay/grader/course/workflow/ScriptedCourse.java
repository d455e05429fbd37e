package dev.assay.grader.course.workflow;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.GraderResources;
import dev.assay.grader.core.RunReport;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.Commands;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.ScoreJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mockito.Mockito;

/**
 * A course for the real readers and {@link ClassUpdate}, whose grader takes each result from a comment in the sources.
 * The lab has four tests of 25 points. Work loses 10 % a day, and counts for two days after {@link #DUE}.
 */
final class ScriptedCourse {
    static final Instant DUE = Instant.parse("2020-10-09T23:59:00Z");
    static final String SOURCE = "src/main/java/kv/Solution.java";

    private static final LabManifest MANIFEST = new LabManifest(
            "kv",
            "Key/value",
            "1",
            "contract",
            "kv",
            "kv.Solution",
            "contract.Solution",
            0,
            1,
            List.of(),
            List.of(),
            List.of(),
            Guidance.NONE);
    private static final Intake INTAKE = new Intake().forLab(MANIFEST);

    /** One version of a student's work. The script is a number of points, or a word that {@link #verdict} knows. */
    record Version(String script, Instant time, boolean isOnBranch) {
        String text(String student) {
            return "package kv; class Solution {} // %s %s %s".formatted(script, student, time);
        }
    }

    final Path folder;
    final List<String> output = new ArrayList<>();
    final List<String> graded = new ArrayList<>();
    int labVersion = 1;
    LabManifest manifest = MANIFEST;

    /** Gives the score.json for a script that only one test class knows. */
    Function<String, Optional<String>> ownScripts = _ -> Optional.empty();

    private final Grader grader =
            Mockito.mock(Grader.class, Mockito.withSettings().stubOnly().defaultAnswer(call -> switch (call.getMethod()
                    .getName()) {
                case "identity" ->
                    new GradeInputs("lab" + labVersion, "0.1.0+abc", "25", Optional.empty(), Optional.empty());
                case "intake" -> INTAKE;
                case "resources" -> Mockito.mock(GraderResources.class);
                case "grade" -> verdict(call.getArgument(1));
                default -> Mockito.RETURNS_DEFAULTS.answer(call);
            }));

    ScriptedCourse(Path folder) {
        this.folder = folder;
    }

    /** Both texts use single quotes. Fields of the course end with a comma, and those of the lab start with one. */
    void configure(String courseFields, String labFields) throws IOException {
        write(CourseFile.NAME, """
                {'schema': 'assay/course/v1', 'timeZone': 'UTC', %s 'late': {'percentPerDay': 10, 'mostDays': 2},
                 'labs': {'kv': {'due': '2020-10-09 23:59' %s}}}""".formatted(courseFields, labFields).replace('\'', '"'));
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.setLastModifiedTime(Files.writeString(folder.resolve(path), text), FileTime.from(Instant.now()));
    }

    private Grader.Graded verdict(SubmittedSources sources) {
        String script = sources.files().getFirst().text().split(" ", -1)[6];
        graded.add(script);
        return new Grader.Graded.Verdict(
                ScoreJson.read(
                        ownScripts.apply(script).orElseGet(() -> score(script)).getBytes(StandardCharsets.UTF_8)),
                sources.files(),
                new TreeMap<>(),
                new RunReport("kv", Optional.empty(), null, null, List.of(), 0, List.of(), Optional.empty()));
    }

    private String score(String script) {
        int points = switch (script) {
            case "broken" -> 0;
            case "regraded" -> labVersion == 1 ? 100 : 25;
            case "limit", "unsupported", "forbidden", "refused" -> 25;
            default -> Integer.parseInt(script);
        };
        String rule = switch (script) {
            case "limit" -> Scorecard.CPU_TIME;
            case "unsupported" -> Scorecard.UNSUPPORTED_CALL;
            case "forbidden", "refused" -> "FORBIDDEN";
            default -> "assertion";
        };
        String failure = script.equals("limit") ? "spent" : "failed";
        String tests = IntStream.rangeClosed(1, 4)
                .mapToObj(i -> """
                {"id": "A%d", "part": "A", "title": "", "visibility": "hidden", "status": "%s", "score": %d, "max": 2500,
                 "schedules": 1, "schedule": null, "line": null, "message": null, "needs": [], "rule": "%s"}""".formatted(
                                i,
                                25 * i <= points ? "passed" : failure,
                                25 * i <= points ? 2500 : 0,
                                25 * i <= points ? "-" : rule))
                .collect(Collectors.joining(","));
        return """
                {"lab": {"id": "kv", "title": "", "version": "1", "digest": "", "runtime": "%s"},
                 "grader": {"version": "", "jdk": ""}, "submission": {"files": []}, "status": "%s", "score": %d,
                 "max": 10000, "parts": [], "tests": [%s], "diagnostics": [], "refusals": []}""".formatted(
                        script.equals("refused") ? "standard" : "deterministic",
                        script.equals("broken") ? "ungradable" : "graded",
                        100 * points,
                        tests);
    }

    /** Writes an upload for each version, and returns their rows for a submission list. */
    String uploads(String student, List<Version> versions) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (Version version : versions) {
            String path = "uploads/%s/%d".formatted(student, version.time().getEpochSecond());
            write(path + "/" + SOURCE, version.text(student));
            rows.append("%s,%s,%s\n".formatted(student, path, version.time()));
        }
        return rows.toString();
    }

    /** Makes a repository with a commit for each version. One on a branch must follow one that is not. */
    void repository(String path, String student, List<Version> versions) throws IOException, InterruptedException {
        StringBuilder commits = new StringBuilder();
        for (Version version : versions) {
            commits.append(
                    "commit refs/heads/%s\ncommitter A <a@example.org> %d +0000\ndata 4\nwork\n%sM 644 inline %s\ndata %d\n%s\n"
                            .formatted(
                                    version.isOnBranch() ? "work" : "main",
                                    version.time().getEpochSecond(),
                                    version.isOnBranch() ? "from refs/heads/main\n" : "",
                                    SOURCE,
                                    version.text(student).length(),
                                    version.text(student)));
        }
        git(".", "", "init", "-q", "--template=", "-b", "main", path);
        git(path, commits.toString(), "fast-import", "--quiet");
        git(path, "", "reset", "-q", "--hard");
    }

    void git(String path, String input, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder git =
                new ProcessBuilder("git").directory(folder.resolve(path).toFile());
        git.command().addAll(List.of(arguments));
        Commands.run(git, input);
    }

    /** Stores the versions as reading a repository on GitHub does. */
    void pushes(String student, List<Version> versions) throws Exception {
        List<Push> pushes = new ArrayList<>();
        List<Push.Branch> branches = new ArrayList<>();
        long id = student.hashCode();
        try (Gradebook book = open()) {
            for (Version version : versions) {
                write("pushed/" + SOURCE, version.text(student));
                SubmittedSources sources = INTAKE.read(folder.resolve("pushed").toString());
                book.store().keep(sources);
                String digest = sources.digest();
                if (version.isOnBranch()) {
                    branches.add(new Push.Branch("work", digest, digest, Optional.of(version.time()), false, false));
                } else {
                    pushes.add(new Push(
                            id, "github:" + student, digest, version.time(), true, pushes.size(), digest, "", ""));
                }
            }
            book.store()
                    .pushes()
                    .add(
                            "kv",
                            List.of(new Push.Repository(id, "github:" + student, "main", "", branches)),
                            pushes,
                            pushes.stream()
                                    .map(one -> new Submission(
                                            one.account(),
                                            one.submission(),
                                            Optional.of(one.pushedAt()),
                                            "kv-" + student,
                                            one.sequence(),
                                            0))
                                    .toList());
        }
    }

    /** Updates and regrades, after accepting the problems with these ids. */
    ClassUpdate.Outcome update(String... accepted) throws Exception {
        output.clear();
        var request = new ClassUpdate.Request(
                CourseJson.read(folder.resolve(CourseFile.NAME)),
                List.of(new Assignment("kv", new Lab(manifest, folder))),
                null,
                Map.of(),
                true,
                true,
                false,
                1,
                List.of(accepted),
                "Checked.",
                List.of());
        return new ClassUpdate(
                        request,
                        new Installation(folder, Optional.empty(), List.of()),
                        grader,
                        (lab, work) -> lab.grade(work, 1, false, (_, _) -> {}),
                        output::add,
                        output::add,
                        false)
                .run(folder.resolve("class.db").toString(), place -> new Gradebook(ClassStore.open(place)));
    }

    Gradebook open() {
        return new Gradebook(ClassStore.open(folder.resolve("class.db").toString()));
    }

    Term term() {
        try (Gradebook book = open()) {
            return Term.of(book.ledger(), List.of("kv"));
        }
    }

    /** The exported grades by student, with "withheld" or "-" for those without points. */
    Map<String, String> exported() {
        Map<String, String> grades = new TreeMap<>();
        for (Mark mark : term().releasedMarks("kv")) {
            grades.put(
                    mark.student().id(),
                    mark.points().map(StoredScore::points).orElse(mark.basis().isWithheld() ? "withheld" : "-"));
        }
        return grades;
    }
}
