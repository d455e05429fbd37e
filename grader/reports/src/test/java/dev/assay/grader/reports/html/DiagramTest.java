package dev.assay.grader.reports.html;

import static dev.assay.grader.reports.html.DiagramLayout.MARK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.Traced;
import dev.assay.exam.protocol.Traced.Fate;
import dev.assay.grader.input.trace.FailedRun;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.input.trace.TraceJson;
import dev.assay.grader.reports.html.DiagramLabels.Label;
import dev.assay.grader.reports.html.DiagramLayout.Arrow;
import dev.assay.grader.reports.html.DiagramLayout.Life;
import dev.assay.grader.reports.html.DiagramLayout.Row;
import dev.assay.grader.reports.html.Geometry.Box;
import dev.assay.grader.reports.html.Geometry.Line;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A space-time diagram")
class DiagramTest {
    private static DiagramLayout layout(FailedRun run) {
        return new DiagramLayout(run, new EventWords(run));
    }

    private static Stream<FailedRun> runs() {
        return Stream.of(SampleRuns.doubleVote(), SampleRuns.everything(), SampleRuns.largest());
    }

    @ParameterizedTest
    @DisplayName("lets no text lie on another, nor on a mark, nor outside")
    @MethodSource("runs")
    void textsAreReadable(FailedRun run) {
        assertReadable(layout(run));
    }

    @ParameterizedTest
    @DisplayName("of a real failure is readable too")
    @ValueSource(strings = {"two-step-save-D2", "no-persist-on-grant-D1", "zombie-vote-E3"})
    void realFailures(String name) throws Exception {
        try (InputStream in = TraceFile.class.getResourceAsStream(name + ".json")) {
            assertReadable(layout(TraceJson.read(in.readAllBytes()).run()));
        }
    }

    @Test
    @DisplayName("keeps labels off the arrows of a request and its reply that a test exchanges with a node")
    void requestAndReplyInOneRow() throws Exception {
        try (InputStream in = TraceFile.class.getResourceAsStream("vote-lost-in-crash-P6.json")) {
            DiagramLayout layout = layout(TraceJson.read(in.readAllBytes()).run());
            assertReadable(layout);
            for (Label label : layout.texts()) {
                for (Arrow arrow : layout.messages()) {
                    boolean isOnItsOwnArrow = arrow.fate() == Fate.ARRIVED && label.lines().contains(arrow.words());
                    assertTrue(isOnItsOwnArrow || !label.box().isCrossedBy(arrow.line()), label + " and " + arrow);
                }
            }
        }
    }

    private static void assertReadable(DiagramLayout layout) {
        List<Box> boxes = new ArrayList<>(layout.texts().stream().map(Label::box).toList());
        layout.events().forEach(row -> boxes.add(new Box(
                row.x() - MARK, row.y() - MARK, 2 * MARK, 2 * MARK)));
        for (int i = 0; i < boxes.size(); i++) {
            Box box = boxes.get(i);
            assertTrue(box.x() >= 0 && box.x() + box.width() <= layout.width(), box.toString());
            assertTrue(box.y() >= 0 && box.y() + box.height() <= layout.height(), box.toString());
            for (int j = 0; j < i; j++) {
                assertFalse(box.overlaps(boxes.get(j)), box + " and " + boxes.get(j));
            }
        }
    }

    @ParameterizedTest
    @DisplayName("lets time run downwards: rows follow each other, and no message arrives before it is sent")
    @MethodSource("runs")
    void time(FailedRun run) {
        DiagramLayout layout = layout(run);
        List<Row> rows = layout.events();
        for (int i = 1; i < rows.size(); i++) {
            assertEquals(rows.get(i - 1).bottom(), rows.get(i).top());
            assertTrue(rows.get(i).y() > rows.get(i - 1).y());
        }
        for (Arrow arrow : layout.messages()) {
            assertTrue(arrow.line().y2() > arrow.line().y1(), arrow.toString());
        }
    }

    @Test
    @DisplayName("has an arrow for every message, two for one that arrives twice, and says what became of each")
    void arrows() {
        List<Arrow> arrows = layout(SampleRuns.everything()).messages();
        assertEquals(8, arrows.size());
        assertEquals(1, arrows.stream().filter(Arrow::isCopy).count());
        for (Fate fate : Fate.values()) {
            assertTrue(arrows.stream().anyMatch(arrow -> arrow.fate() == fate), fate.toString());
        }
    }

    @Test
    @DisplayName("interrupts a lane between a crash and the next start")
    void lives() {
        FailedRun run = SampleRuns.doubleVote();
        DiagramLayout layout = layout(run);
        List<Life> lives = layout.lives(run.lanes().getFirst());
        assertEquals(2, lives.size());
        assertTrue(lives.getFirst().to() < lives.getLast().from(), lives.toString());
        assertEquals(1, layout.lives(run.lanes().get(1)).size());
    }

    @Test
    @DisplayName("marks the failing event by a band, a mark and a word")
    void failing() {
        FailedRun run = SampleRuns.doubleVote();
        String drawn = new Diagram(run, new EventWords(run)).drawn("d", "t").toString();
        for (String said : List.of(
                "class=\"band\"", "failing", "✗ fails here", "role=\"img\"", "<title id=\"d_title\">t</title>")) {
            assertTrue(drawn.contains(said), said);
        }
    }

    @Test
    @DisplayName("puts a cell around each entry of a replicated log, with a stronger edge if it is committed")
    void logs() {
        assertTrue(LogCells.isLog("log ..20 4x12 | 5"));
        assertTrue(LogCells.isLog("log ..5"));
        assertFalse(LogCells.isLog("log empty"));
        assertFalse(LogCells.isLog("logins 3"));
        assertEquals(
                """
                <g><rect class="mark" x="123" y="41" width="10" height="12"></rect>\
                <rect class="open" x="148" y="41" width="10" height="12"></rect>\
                <rect class="open" x="161" y="41" width="10" height="12"></rect></g>
                """,
                LogCells.drawn("log 1 | 3 3", 100, 50).toString());
    }

    @Test
    @DisplayName("colours the cells of entries that differ, committed or not")
    void differingEntries() {
        assertTrue(LogCells.isLog("log 1! | 3x9!"));
        assertEquals(
                """
                <g><rect class="end" x="123" y="41" width="17" height="12"></rect>\
                <rect class="end" x="155" y="41" width="29" height="12"></rect></g>
                """,
                LogCells.drawn("log 1! | 3x9!", 100, 50).toString());
    }

    @Test
    @DisplayName("of a run without events is an empty one")
    void empty() {
        FailedRun run = SampleRuns.doubleVote();
        FailedRun none = new FailedRun(run.verdict(), run.lanes(), List.of(), List.of(), 3, run.replay());
        assertTrue(new FailureSection("T", none, new Excerpt(List.of())).told(true).toString().contains("(0 steps)"));
    }

    @Test
    @DisplayName("knows whether a line crosses a box")
    void geometry() {
        Box box = new Box(10, 10, 20, 20);
        assertTrue(box.isCrossedBy(new Line(0, 0, 40, 40)));
        assertTrue(box.isCrossedBy(new Line(20, 0, 20, 100)));
        assertTrue(box.isCrossedBy(new Line(15, 15, 16, 16)));
        assertFalse(box.isCrossedBy(new Line(0, 0, 9, 100)));
        assertFalse(box.isCrossedBy(new Line(0, 25, 15, 100)));
        assertFalse(box.isCrossedBy(new Line(0, 5, 100, 5)));
    }

    @Test
    @DisplayName("shortens the name of a changed row before its value")
    void changes() {
        assertEquals(
                "orders/c3_0.status FAILED",
                DiagramLabels.change(new Traced.Value("orders/c3_0.status", "FAILED (was PENDING)")));
        assertEquals(
                "...y/1/2026-02-04.reserved 1",
                DiagramLabels.change(new Traced.Value("inventory/0000000000000000001/2026-02-04.reserved", "1 (was 0)")));
    }

    @Test
    @DisplayName("of services speaks of sleeps and pauses, not of timers and the network")
    void services() {
        List<Traced.Event> events = List.of(
                event(0, OptionalInt.of(0), Traced.EventKind.TIMER, "has slept"),
                event(1, OptionalInt.empty(), Traced.EventKind.FAULT, "a stands still"));
        FailedRun run = new FailedRun(
                SampleRuns.doubleVote().verdict(),
                List.of(new Traced.Lane(0, "a", Traced.LaneKind.NODE)),
                List.of(),
                events,
                0,
                Optional.empty());
        String page = new FailureSection("T", run, new Excerpt(List.of())).told(true).toString();
        assertTrue(page.contains("wakes up from sleep") && page.contains("a pauses"), page);
        assertFalse(page.contains("timer has") || page.contains("its timer") || page.contains("network"), page);
    }

    private static Traced.Event event(int id, OptionalInt lane, Traced.EventKind kind, String what) {
        return new Traced.Event(
                id, 0, lane, kind, what, OptionalInt.empty(), List.of(), List.of(), List.of(), false);
    }
}
