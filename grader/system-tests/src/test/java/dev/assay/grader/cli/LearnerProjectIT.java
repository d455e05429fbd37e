package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.publish.site.SpoilerPage;
import dev.assay.grader.publish.student.LearnerProject;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project from {@code assay start} checks the estimates and has the solutions. No other project does. */
class LearnerProjectIT {
    private static final String LAB = "hotel-booking";
    private static final String PAGE = "handouts/hotel-booking-spoilers.html";
    private static final String MANIFEST = ".assay/labs/hotel-booking/lab.json";
    private static final Installation BUILT =
            new Installation(Path.of(System.getProperty("assay.home")), Optional.of(Checkout.root()));

    @TempDir
    Path folder;

    private String run(int exitCode, String... words) throws Exception {
        Program.Result result = new Program(folder).run(words);
        assertEquals(exitCode, result.exitCode(), result.toString());
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    @Test
    void checkFindsWrongEstimatesAndPointsToThePageOnlyAfterSomeWork() throws Exception {
        run(0, "start", LAB, "mine");
        String answers = "src/main/java/hotel/Answers.java";
        Path own = folder.resolve("mine/" + answers);
        // The TODOs stay.
        Files.writeString(own, Files.readString(own).replaceAll("throw new Unsupported.*", "return 12_345.5;"));

        String wrong = run(1, "check", "mine", "--part", "Q");
        assertTrue(wrong.contains("Start with Q1") && wrong.contains("bookingsPer"), wrong);
        assertFalse(wrong.contains("spoilers") || wrong.contains("project's copy"), wrong);

        Path design = Files.createDirectory(folder.resolve("mine/src/design"));
        Files.writeString(design.resolve("answer.md"), "One database.");
        assertTrue(run(1, "check", "mine", "--test", "Q1").contains(PAGE));

        Files.delete(design.resolve("answer.md"));
        Path reference = Checkout.root().resolve("solutions/" + LAB + "/reference/" + answers);
        Files.copy(reference, own, StandardCopyOption.REPLACE_EXISTING);
        String right = run(0, "check", "mine", "--part", "9");
        assertTrue(right.contains(PAGE) && !right.contains("Only grading"), right);
    }

    @Test
    void aProjectKnowsWhichConstantsAreTheSkeletons() throws Exception {
        run(0, "start", "payment-gateway", "mine");
        var project = new Installation(folder.resolve("mine/.assay"), Optional.empty());
        // The skeleton's webhook returns null below a TODO.
        assertEquals(0, project.labFolders().lab("payment-gateway").skeleton().size());
        assertTrue(run(1, "check", "mine", "--part", "C").contains("not started"));
    }

    @Test
    void theAnswersAreInNoSourceFileAndACoursesUpdateRemovesThem() throws Exception {
        Lab lab = BUILT.labFolders().lab(LAB);
        Bundle learner = new LearnerProject(BUILT, lab).bundle();
        Bundle course = new StudentPackage(BUILT, lab, new StudentPackage.Contents(true, true)).bundle();
        assertEquals(
                List.of(PAGE),
                learner.items().keySet().stream()
                        .filter(path -> !course.items().containsKey(path))
                        .toList());

        learner.writeFolder(folder.resolve("mine"));
        course.writeFolder(folder.resolve("course"));
        assertTrue(checksEstimates(folder.resolve("mine")));
        run(0, "update", "course", "mine");

        assertFalse(Files.exists(folder.resolve("mine/" + PAGE)) || checksEstimates(folder.resolve("mine")));
    }

    @Test
    void aPacksLabGetsNothingEvenWithABuiltInId() throws IOException {
        Installation withPack = BUILT.with(List.of(new LabPack(BUILT.labs(), BUILT.root())));
        Bundle project = new LearnerProject(withPack, withPack.labFolders().lab(LAB)).bundle();

        project.items().forEach((path, item) -> {
            String text = path.endsWith(".jar") ? "" : new String(item.bytes(), ISO_8859_1);
            assertFalse((path + text).contains("spoilers"), path);
        });
        project.writeFolder(folder);
        assertFalse(checksEstimates(folder));
    }

    private static boolean checksEstimates(Path project) {
        return LabManifest.read(project.resolve(MANIFEST))
                .test("Q1")
                .orElseThrow()
                .isOpen();
    }

    @Test
    void everyLabsPageHasThePartsThatExist() throws IOException {
        for (String id : BUILT.labFolders().ids()) {
            String page = SpoilerPage.of(BUILT, BUILT.labFolders().lab(id).manifest());
            Path design = Checkout.root().resolve("solutions/" + id + "/design");

            assertEquals(Files.exists(design.resolve("model-answer.md")), page.contains("id=\"_design\""), id);
            assertEquals(Files.exists(design.resolve("guide.md")), page.contains("type=\"checkbox\""), id);
            assertEquals(Files.exists(design.resolve("estimates.md")), page.contains("id=\"_estimates\""), id);
            assertTrue(page.contains(".java</code></summary>"), id);
            assertFalse(page.contains("language-mermaid") || page.contains("STUB:"), id);
        }
    }
}
