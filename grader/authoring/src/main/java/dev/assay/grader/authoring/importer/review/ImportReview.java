package dev.assay.grader.authoring.importer.review;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.HiddenParts;
import dev.assay.grader.authoring.importer.assemble.LibraryAccess;
import dev.assay.grader.authoring.importer.cases.CaseTests;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.trial.Candidate;
import dev.assay.grader.authoring.importer.trial.ReferenceRun;
import dev.assay.grader.authoring.importer.trial.RuntimeChoice;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.JUnitRuntime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What an instructor should know about a lab before publishing it. */
public record ImportReview(RuntimeChoice.Tried tried, Notes notes) {
    /** Adds the notes. The texts are further files that students get, by place. */
    public void write(Map<String, String> texts) {
        Candidate lab = tried.candidate();
        ReferenceRun run = tried.run().orElseThrow();
        Map<String, Integer> cases = run.cases();
        lines("These places cannot run in Assay. No test of the lab reaches them with your solution:", lab.obstacles);
        list(
                "These tests are expensive even for your solution. They make grading slow, and a slower solution may exceed their `fuel` in lab.json:",
                run.expensive());
        list(
                "These tests fail on their own, so each runs after the earlier tests of its class:",
                run.manifest().junit().orElseThrow().runWithClass().stream()
                        .sorted()
                        .toList());
        list(
                "@Disabled, @Ignore and conditions such as @EnabledOnOs have no effect in a lab, so these tests now count:",
                lab.tests.methods().stream()
                        .filter(TestMethod::isDisabled)
                        .map(TestMethod::method)
                        .filter(cases::containsKey)
                        .toList());
        list(
                "Gradescope awards points for each case of these tests. Here they earn the points of all cases together, or none:",
                lab.tests.methods().stream()
                        .filter(test -> test.points().isPresent() && cases.getOrDefault(test.method(), 1) > 1)
                        .map(TestMethod::method)
                        .toList());
        list(
                "Students get these files as they are in the solution, but may change them. Mark them with --supplied to prevent that:",
                lab.sources.given().stream()
                        .filter(one -> !lab.sources.setup().supplied().contains(one.path()))
                        .map(Source::place)
                        .toList());
        if (!lab.unsupportedCourseCode.isEmpty()) {
            notes.add(
                    "Warning: these parts of the course's code cannot run in this runtime, so a test fails if a student's code"
                            + " reaches them. Change them, tell students to avoid them, or use --runtime standard:\n"
                            + String.join("\n", lab.unsupportedCourseCode));
        }
        if (!lab.unsupportedLibraryCode.isEmpty()) {
            notes.add(
                    "These library methods cannot run in this runtime, so a test fails if a student's code reaches them."
                            + " If students need them, use --runtime standard:\n"
                            + String.join("\n", lab.unsupportedLibraryCode));
        }
        if (lab.sources.setup().has(Capability.SIMULATED_THREADS)) {
            notes.add(
                    "Threads are simulated: a test that starts one or opens a socket runs under up to %d schedules. Tell students in the handout that data races are not allowed."
                            .formatted(lab.sources.setup().threads().schedules()));
        }
        list(
                "Warning: your solution comes close to the timeouts of these tests, so correct submissions may fail. Raise the timeout, or the test's `timeoutFactor` in lab.json:",
                run.timeoutWarnings());
        list(
                "Students get these resources with the public tests:",
                files(lab.sources.publicTests().resources().keySet().stream()
                        .filter(path -> !path.startsWith(ExaminationOrder.WORKING_FILE))));
        list(
                "The tests get these system properties, which students can see:",
                List.copyOf(lab.sources.setup().project().properties().keySet()));
        lab.raceNotes.forEach(notes::add);
        if (lab.sources.setup().has(Capability.PRIVATE_FOLDER)) {
            standardRuntime(lab);
        }
        tried.plain().ifPresent(plain -> {
            List<String> differences = plain.differences(run, lab.tests);
            List<Integer> compared = cases.keySet().stream()
                    .filter(method -> !CaseTests.isTestClass(method.replaceFirst("#.*", "")))
                    .map(cases::get)
                    .toList();
            notes.add(
                    differences.isEmpty()
                            ? "The lab agrees with an unrewritten JUnit run: %s, %s."
                                    .formatted(
                                            Wording.count(compared.size(), "test"),
                                            Wording.count(
                                                    compared.stream()
                                                            .mapToInt(count -> count)
                                                            .sum(),
                                                    "case"))
                            : "Warning: the lab differs from an unrewritten JUnit run:\n" + Notes.lines(differences));
        });
        List<String> leaks = SolutionLeaks.in(lab.sources, texts);
        if (!leaks.isEmpty()) {
            notes.add(
                    "Warning: students would get code of the solution. Remove it, or if it is in a test, hide that test:\n"
                            + String.join("\n", leaks));
        }
    }

    private void standardRuntime(Candidate lab) {
        notes.add(
                "In the standard runtime, limits are CPU time instead of instructions, and threads, time and randomness are real."
                        + " The same submission can therefore get different grades.\n" + JUnitRuntime.NEEDS_SANDBOX);
        lab.restarts.forEach((reason, tests) -> notes.add(
                "Grading is slower, because it starts a new process after %s that %s %s. Clean up after them if you can, for example in @AfterEach: %s"
                        .formatted(
                                Wording.count(tests.size(), "test"),
                                tests.size() == 1 ? "leaves" : "leave",
                                reason,
                                Notes.list(List.copyOf(tests)))));
        list(
                "Tests read the solution's sources. When a submission is graded, they find its sources in:",
                lab.sources.setup().project().sourceFolders());
        list(
                "Students get these data files:",
                files(lab.sources.publicTests().resources().keySet().stream()
                        .filter(path -> path.startsWith(ExaminationOrder.WORKING_FILE))));
        List<String> guarded =
                HiddenParts.recordedFiles(lab.sources.hiddenTests().resources());
        list(
                "With your solution, only tests open these hidden files, so a test fails if student code opens one that the test has not passed to it. To allow that, update with --data FILE:",
                files(guarded.stream()));
        list(
                "Warning: during hidden tests, student code can read and change these hidden files, including any expected output:",
                files(lab.sources.hiddenTests().resources().keySet().stream()
                        .filter(path -> !guarded.contains(path) && !path.equals(HiddenParts.FILE_RECORD))));
        list(
                "Warning: these files use reflection, and run without the allow-list while unchanged. A student might forge a result through them:",
                lab.sources.given().stream()
                        .filter(source -> LibraryAccess.usesReflection(lab.build.reference().entrySet().stream()
                                .filter(type -> source.path()
                                        .equals(type.getKey()
                                                        .replaceFirst("\\$.*", "")
                                                        .replace('.', '/') + ".java"))
                                .map(Map.Entry::getValue)
                                .toList()))
                        .map(Source::place)
                        .toList());
    }

    private static List<String> files(Stream<String> resources) {
        return resources
                .filter(path -> !path.endsWith("/" + ExaminationOrder.FOLDER_MARK))
                .map(path -> path.replace(ExaminationOrder.WORKING_FILE, ""))
                .toList();
    }

    private void list(String text, List<String> names) {
        if (!names.isEmpty()) {
            notes.add(text + " " + Notes.list(names));
        }
    }

    private void lines(String text, List<String> lines) {
        if (!lines.isEmpty()) {
            notes.add(text + "\n" + Notes.lines(lines));
        }
    }
}
