package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.update.EarlierScores;
import dev.assay.grader.course.update.UpdateReport;
import dev.assay.grader.course.workflow.SharedTerm;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.io.Folders;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Plays random terms, and compares the grades after each update with a model, a fresh database or the earlier grades. */
@Tag("slow")
class UpdatePropertyTest {
    private static final long NIGHTLY_SEED = Long.getLong("assay.fuzz.seed", 0);

    private static final int ROUNDS = 10;

    private FakeCourse course;

    @Tag("nightly")
    @Property(tries = 40, seed = "53", shrinking = ShrinkingMode.OFF)
    void gradesFollowTheFilesInMoreTerms(@ForAll long seed) throws Exception {
        gradesFollowTheFiles(seed ^ NIGHTLY_SEED);
    }

    @Property(tries = 12, seed = "53", shrinking = ShrinkingMode.OFF)
    void gradesFollowTheFiles(@ForAll long seed) throws Exception {
        Path folder = Files.createTempDirectory("term");
        Random random = new Random(seed);
        ModelTerm model = new ModelTerm(random);
        course = withCode(folder.resolve("first"));
        try {
            Map<String, Integer> printed = new TreeMap<>();
            for (int round = 0; round < ROUNDS; round++) {
                model.write(course);
                if (random.nextInt(3) == 0) {
                    course.scoresBeforeInterruption = random.nextInt(2);
                    course.update();
                    course.scoresBeforeInterruption = Integer.MAX_VALUE;
                    Folders.delete(course.folder.resolve("download"));
                }
                for (String line : course.update()) {
                    String[] parts = line.split(" {2}| -> ", 5);
                    assertFalse(parts[4].isBlank(), line);
                    printed.compute(
                            parts[0] + "  " + parts[1],
                            (_, _) -> parts[3].equals("-")
                                    ? null
                                    : new BigDecimal(parts[3]).movePointRight(2).intValueExact());
                }
                assertEquals(model.grades(), grades(course));
                assertEquals(model.grades(), printed);
                assertEquals(
                        !model.dropped.containsAll(model.unlisted),
                        course.warnings().contains("no longer on the class list"));
                assertEquals(List.of(), course.update());
                if (round + 1 < ROUNDS) {
                    IntStream.range(0, 3).forEach(_ -> model.edit());
                    act(model, random, folder.resolve("moved" + round));
                }
            }
            assertEquals(grades(course), freshGrades(model, folder.resolve("fresh")));
        } finally {
            course.close();
            Folders.delete(folder);
        }
    }

    @Tag("nightly")
    @Property(tries = 25, seed = "54", shrinking = ShrinkingMode.OFF)
    void staffWorkSideBySideInMoreTerms(@ForAll long seed) throws Exception {
        staffWorkSideBySide(seed ^ NIGHTLY_SEED);
    }

    /** An update with no edit, an older lab or stray files changes no grade, and another upload never lowers the best attempt's. */
    @Property(tries = 4, seed = "53", shrinking = ShrinkingMode.OFF)
    void staffWorkSideBySide(@ForAll long seed) throws Exception {
        Path folder = Files.createTempDirectory("term");
        Random random = new Random(seed);
        boolean isBest = random.nextInt(3) > 0;
        try {
            SharedTerm term = new SharedTerm(folder, random, isBest ? "best" : "last");
            Map<String, Integer> first = term.grades();
            term.uploadAndRevert();
            term.updateInCopy();
            if (!isBest) {
                assertEquals(first, term.grades(), term::toString);
            }
            boolean hasOlderLab = term.replaceLab();
            for (int round = 0; round < ROUNDS; round++) {
                Map<String, Integer> before = term.grades();
                boolean isUpload = random.nextBoolean();
                if (isUpload) {
                    term.upload();
                } else {
                    term.repair();
                }
                Map<String, Integer> after = term.grades();
                if (isUpload && isBest) {
                    before.forEach((id, points) -> assertTrue(after.get(id) >= points, term::toString));
                }
                String exported = term.exported();
                if (random.nextInt(3) == 0) {
                    term.updateInCopy();
                } else if (random.nextInt(3) == 0) {
                    term.addStrayFiles();
                } else if (hasOlderLab && random.nextBoolean()) {
                    term.updateWithOlderLab();
                } else {
                    term.update();
                }
                assertEquals(after, term.grades(), term::toString);
                assertEquals(exported, term.exported(), term::toString);
            }
        } finally {
            Folders.delete(folder);
        }
    }

    /** The latest of the best attempts counts, unless an equal earlier one is less late, corrected or from before the upgrade. */
    @Property(tries = 6, seed = "55", shrinking = ShrinkingMode.OFF)
    void theLaterOfEqualAttemptsCounts(@ForAll long seed) throws Exception {
        inCourse("'roster.csv', 'due': '2020-10-09 23:59'", () -> {
            Random random = new Random(seed);
            int upgrade = random.nextInt(3);
            StringBuilder roster = new StringBuilder("student,path,submitted_at\n");
            int best = 0;
            String counted = "";
            boolean isCorrected = false;
            for (int round = 0; round < 8; round++) {
                int points = random.nextInt(4) == 0 ? 50 : 80;
                boolean isLate = round >= 6;
                String path = "try" + round;
                course.write(path + "/Solution.java", "package kv; class Solution {} // " + path + " worth " + points);
                roster.append("ada,%s,2020-10-%s 1%d:00\n".formatted(path, isLate ? "10" : "09", round));
                course.write("roster.csv", roster.toString());
                course.update();
                if (round <= upgrade) {
                    upgrade();
                }
                if (points > best || (points == best && !isLate && !isCorrected && round > upgrade)) {
                    best = points;
                    counted = path;
                    isCorrected = false;
                }
                assertEquals(counted, attempt().origin());
                assertEquals(
                        round == 0 ? 0 : counted.equals(path) ? 1 : 2,
                        mark().basis().choice().size());
                if (random.nextInt(5) == 0) {
                    course.book.correct(
                            "kv", attempt(), Optional.empty(), Optional.of(best * 100), Optional.empty(), "Checked.");
                    isCorrected = true;
                } else if (!isCorrected && round % 2 == 1) {
                    // A kept score is for the whole class, so it does not hold the marker on the earlier attempt.
                    course.book.keep("kv", attempt(), best * 100, "Kept.");
                }
            }
        });
    }

    /** After any series of fixes, the grade is the higher of the kept score and the tests', less the late penalty. */
    @Property(tries = 4, seed = "56", shrinking = ShrinkingMode.OFF)
    void aKeptScoreIsAFloor(@ForAll long seed) throws Exception {
        inCourse("'roster.csv', 'due': '2020-10-09 23:59', 'late': {'percentPerDay': 10}", () -> {
            Random random = new Random(seed);
            course.project("first", 70);
            course.write("roster.csv", "student,path,submitted_at\nada,first,2020-10-10 12:00\n");
            course.update();
            int floor = 0;
            int points = 70;
            for (int fix = 0; fix < ROUNDS; fix++) {
                int computed = 10 * random.nextInt(10);
                regrade(fix, computed);
                Map<Attempt, Integer> offered = new EarlierScores(course.book).offered("kv", course.term());
                if (Math.max(floor, computed) < points) {
                    assertEquals(Map.of(attempt(), points * 100), offered);
                    course.book.keep("kv", attempt(), points * 100, "Kept.");
                    floor = points;
                }
                points = Math.max(floor, computed);
                assertEquals(Optional.of(points * 90), mark().points());
                assertEquals(floor > computed, mark().remark().contains("Kept."));
                assertFalse(course.term().isWithheld(mark()), course::warnings);
            }
            long correction =
                    course.book.correct("kv", attempt(), Optional.empty(), Optional.of(0), Optional.empty(), "Copied.");
            assertEquals(Optional.of(0), mark().points());
            course.decide(new Decision.Undo(correction));

            course.project("second", 100);
            course.write(
                    "roster.csv",
                    "student,path,submitted_at\nada,first,2020-10-10 12:00\nada,second,2020-10-10 13:00\n");
            course.update();
            assertEquals(
                    Optional.of(90_00),
                    course.term().releasedMarks("kv").getFirst().points());
        });
    }

    /** No grade is released while files come and go after a withdrawal, until staff accept an upload. */
    @Property(tries = 4, seed = "57", shrinking = ShrinkingMode.OFF)
    void aWithdrawalOutlastsAddedAndRemovedFiles(@ForAll long seed) throws Exception {
        inCourse("'in'", () -> {
            Random random = new Random(seed);
            course.project("in/ada", 100);
            course.update();
            course.decide(new Decision.Withdraw(course.latest("ada")));
            Set<String> added = new HashSet<>();
            for (int round = 0; round < ROUNDS; round++) {
                String name = random.nextBoolean() ? "Try" : "Util";
                String path = "in/ada/src/main/java/kv/" + name + ".java";
                if (added.remove(name)) {
                    Files.delete(course.folder.resolve(path));
                } else {
                    added.add(name);
                    course.write(path, "package kv; class " + name + " {}");
                }
                course.update();
                assertEquals(!added.isEmpty(), mark().attempt().isPresent());
                assertEquals(!added.isEmpty(), course.term().isWithheld(mark()), course::warnings);
            }
            course.project("in/ada", 60);
            course.update();
            assertTrue(course.term().isWithheld(mark()));
            course.accept(DoubtReason.CHANGED_AFTER_WITHDRAWAL);
            course.project("in/ada", 70);
            course.update();
            assertFalse(course.term().isWithheld(mark()), course::warnings);
        });
    }

    private interface Scenario {
        void run() throws Exception;
    }

    private void inCourse(String submissions, Scenario scenario) throws Exception {
        Path folder = Files.createTempDirectory("term");
        course = new FakeCourse(folder);
        try {
            course.write(
                    "course.json",
                    "{'schema': 'assay/course/v1', 'timeZone': 'UTC', 'labs': {'kv': {'submissions': %s}}}"
                            .formatted(submissions)
                            .replace('\'', '"'));
            scenario.run();
        } finally {
            course.close();
            Folders.delete(folder);
        }
    }

    private Mark mark() {
        return course.term().marks().getFirst();
    }

    private Attempt attempt() {
        return mark().attempt().orElseThrow();
    }

    /** Migrates the database as if schema 9 had stored everything in it. */
    private void upgrade() throws Exception {
        try (Connection connection = course.store.source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("update assay_store set version = 9");
        }
        course.close();
        course = new FakeCourse(course.folder);
    }

    private void regrade(int fix, int points) {
        UpdateReport report = new UpdateReport(course.book, List.of("kv"));
        GradeKey key = new GradeKey(
                attempt().digest(), new GradeInputs("lab", "0.2." + fix, "25", Optional.empty(), Optional.empty()));
        course.store.keep(key, FakeCourse.score(points), new StoredGrade.Cost(1, 1), Map.of());
        course.store.recount("kv", attempt().stored().account(), key, FakeCourse.score(points));
        report.printChanges(false, _ -> true, _ -> {});
    }

    private void act(ModelTerm model, Random random, Path elsewhere) throws Exception {
        String id = model.any(ModelTerm.STUDENTS);
        switch (random.nextInt(6)) {
            case 0 -> {
                course.close();
                course = new FakeCourse(Files.move(course.folder, elsewhere));
            }
            case 1 -> {
                long drop = course.decide(new Decision.Drop("cy"));
                if (random.nextBoolean()) {
                    course.decide(new Decision.Undo(drop));
                } else {
                    model.dropped.add("cy");
                }
            }
            case 2 -> {
                int score = model.any(ModelTerm.SCORES);
                int points = 10 * random.nextInt(11);
                String digest = new Intake()
                        .read(course.folder.resolve("code/" + score).toString())
                        .digest();
                course.decide(new Decision.Correct(
                        new Decision.SubmissionRef("kv", id, digest, Optional.empty()),
                        Optional.empty(),
                        Optional.of(points * 100),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false));
                model.corrections.put(List.of(id, score), points);
            }
            default -> {
                Map<String, Integer> scores = new TreeMap<>(Map.of(id, model.any(ModelTerm.SCORES)));
                scores.put(model.any(ModelTerm.STUDENTS), model.any(ModelTerm.SCORES));
                model.downloads.add(scores);
                download(course, scores);
            }
        }
    }

    private Map<String, Integer> freshGrades(ModelTerm model, Path folder) throws Exception {
        try (FakeCourse fresh = withCode(folder)) {
            model.unlisted.clear(); // A student who left the class list is kept.
            model.write(fresh);
            fresh.update();
            for (Map<String, Integer> scores : model.downloads) {
                download(fresh, scores);
                fresh.update();
            }
            fresh.store.history().addAll(course.store.history().entries());
            return grades(fresh);
        }
    }

    private static FakeCourse withCode(Path folder) throws IOException {
        FakeCourse created = new FakeCourse(folder);
        for (int score : ModelTerm.SCORES) {
            created.project("code/" + score, score);
        }
        return created;
    }

    private static void download(FakeCourse into, Map<String, Integer> scores) throws IOException {
        Folders.delete(into.folder.resolve("download"));
        for (Map.Entry<String, Integer> one : scores.entrySet()) {
            into.project("download/" + one.getKey(), one.getValue());
        }
    }

    private static Map<String, Integer> grades(FakeCourse of) {
        Map<String, Integer> grades = new TreeMap<>();
        of.term()
                .marks()
                .forEach(mark -> mark.points()
                        .ifPresent(points ->
                                grades.put(mark.labId() + "  " + mark.student().id(), points)));
        return grades;
    }
}
