package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.workflow.SharedTerm;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.io.Folders;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Plays random terms, and compares the grades after each update with a model, a fresh database or the earlier grades. */
@Tag("slow")
class UpdatePropertyTest {
    private static final int ROUNDS = 10;

    private FakeCourse course;

    @Tag("nightly")
    @Property(tries = 40, seed = "53", shrinking = ShrinkingMode.OFF)
    void gradesFollowTheFilesInMoreTerms(@ForAll long seed) throws Exception {
        gradesFollowTheFiles(seed);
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
        staffWorkSideBySide(seed);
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
                        Optional.empty()));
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
