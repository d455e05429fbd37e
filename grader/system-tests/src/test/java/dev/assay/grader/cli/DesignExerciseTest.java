package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.read.CourseJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The design exercises and their material for markers. {@link PublishedIT} searches what is published for it. */
class DesignExerciseTest {
    static final List<String> LABS = List.of(
            "payment-gateway",
            "hotel-booking",
            "leaderboard",
            "chat",
            "file-storage",
            "music-streaming",
            "ad-click-aggregation");

    /** A link to one of the {@link #staffPages} has one of these. */
    static final List<String> STAFF_NAMES = List.of("design-marking", "design/model-answer", "design/guide");

    private static final Path ROOT = Checkout.root();
    private static final Path MARKING = ROOT.resolve("solutions/design-marking.md");

    static List<Path> staffPages() {
        List<Path> pages = new ArrayList<>(List.of(MARKING));
        for (String lab : LABS) {
            pages.add(ROOT.resolve("solutions/" + lab + "/design/model-answer.md"));
            pages.add(ROOT.resolve("solutions/" + lab + "/design/guide.md"));
            pages.add(ROOT.resolve("solutions/" + lab + "/design/estimates.md"));
        }
        return pages;
    }

    /** The fields that an instructor pastes into an assignment's entry. */
    static String rubric() throws IOException {
        return Files.readString(MARKING).replaceFirst("(?s).*```json\n(.*?)```.*", "$1");
    }

    @ParameterizedTest
    @FieldSource("LABS")
    void theHandoutOpensWithTheExercise(String lab) throws IOException {
        String[] sections =
                Files.readString(ROOT.resolve("handouts/" + lab + ".md")).split("\n## ", 3);

        assertEquals(1, sections[0].strip().lines().count(), "only the title may precede the exercise");
        assertTrue(sections[1].startsWith("Design exercise\n"));
        for (String part :
                List.of("\n> ", "Clarifying questions", "Interface", "Data model", "Diagram", "src/design")) {
            assertTrue(sections[1].contains(part), lab + " lacks " + part);
        }
        assertFalse(sections[1].contains("<!--"), "an assignment of some steps must keep the whole exercise");
    }

    @ParameterizedTest
    @FieldSource("LABS")
    void theModelAnswerHasEveryPart(String lab) throws IOException {
        List<String> headings =
                Files.readAllLines(ROOT.resolve("solutions/" + lab + "/design/model-answer.md")).stream()
                        .filter(line -> line.startsWith("## "))
                        .toList();

        assertEquals(List.of("## Questions and assumptions", "## Interface", "## Data model", "## Diagram"), headings);
    }

    @Test
    void noPageOrSkeletonLinksTheMaterialForMarkers() throws IOException {
        List<Path> files = new ArrayList<>(List.of(ROOT.resolve("README.md")));
        for (String folder : List.of("handouts", "docs", "skeletons")) {
            files.addAll(ProjectFiles.in(ROOT.resolve(folder)));
        }
        for (Path file : files.stream()
                .filter(one -> one.toString().matches(".*\\.(md|java)"))
                .toList()) {
            String text = Files.readString(file);
            assertFalse(STAFF_NAMES.stream().anyMatch(text::contains), file.toString());
        }
    }

    @Test
    void theRubricLoadsInACourseFileAndCompletesThePoints(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("design-points.csv"), "student\n");
        Path file = Files.writeString(
                folder.resolve(CourseFile.NAME),
                "{\"schema\": \"assay/course/v1\", \"labs\": {\"chat\": {%s}}}".formatted(rubric()));

        CourseFile.LabSettings lab = CourseJson.read(file).lab("chat").orElseThrow();

        assertEquals(4, lab.items().size());
        assertEquals(
                lab.maxPoints(),
                lab.testPoints()
                        + lab.items().stream().mapToInt(RubricItem::max).sum());
    }
}
