package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.StepProgress;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports on half-written labs separate the bugs from the code that is not written yet. */
class HalfFinishedIT {
    private static final Installation PROGRAM = Installation.fromSystemProperties();
    private static final Compiler COMPILER = PreparedCache.compiler();
    private static final Examiner EXAMINER =
            Examiner.on(PROGRAM, PreparedCache.existing(), _ -> {}).keepingChildren();
    private static final Grader GRADER = new Grader(PROGRAM, PreparedCache.existing(), COMPILER, EXAMINER);

    @AfterAll
    static void end() {
        EXAMINER.endIdleChildren();
        GRADER.close();
    }

    @Test
    @DisplayName("a half-finished rate limiter's report starts with its bug, and lists the rest in the handout's order")
    void rateLimiter() throws Exception {
        Scorecard card = startsWithBug(
                "rate-limiter",
                "BucketCapPlusOne",
                "LimiterPerKey RefreshedRules Gate SharedLimiter EdgeRegion Backoff");
        assertEquals(
                List.of(
                        "LimiterPerKey.tryAcquire",
                        "LimiterPerKey.trackedKeys",
                        "RefreshedRules.run",
                        "RefreshedRules.current",
                        "Gate.respond",
                        "SharedLimiter.check",
                        "EdgeRegion.tryAcquire",
                        "EdgeRegion.timer",
                        "EdgeRegion.receive",
                        "Backoff.nextDelayMs"),
                card.unwritten().stream().map(Scorecard.UnwrittenMethod::name).toList());
        assertTrue(card.tests().stream()
                .filter(test -> List.of("C", "D", "F").contains(test.part()))
                .allMatch(TestScore::notStarted));
    }

    @ParameterizedTest
    @DisplayName("a passed step asks for a suggested helper only if the student's code uses it")
    @CsvSource(delimiter = '|', textBlock = """
            ''                                            | false
            Runnable later() { return this::pushFile; }   | true
            class Later { void run() { pushFile(); } }    | true
            """)
    void suggestedHelper(String user, boolean isAskedFor) throws Exception {
        String stub = "private void pushFile() { throw new UnsupportedOperationException(\"ThreeWaySync.pushFile\"); }";
        List<SourceFile> files = new ArrayList<>();
        for (SourceFile file : Overlay.flawed(Checkout.root(), "file-storage", "PlanIntOffsets")
                .submission()
                .files()) {
            files.add(
                    file.path().endsWith("/ThreeWaySync.java")
                            ? SourceFile.of(
                                    file.path(),
                                    file.text().replace("pushFile", "send").replaceFirst("(?m)^}", stub + user + "}"))
                            : file);
        }
        Lab whole = PROGRAM.labFolders().lab("file-storage");
        Lab lab = new Lab(
                whole.manifest().withTests(List.of(whole.manifest().test("P7").orElseThrow())), whole.folder());

        Scorecard card = graded(GRADER, lab, SubmittedSources.of(files, List.of()));

        assertEquals(StepProgress.State.PASSED, card.steps().getFirst().state());
        assertEquals(
                isAskedFor ? List.of("ThreeWaySync.pushFile") : List.of(),
                card.steps().getFirst().unwritten().stream()
                        .map(Scorecard.UnwrittenMethod::name)
                        .toList());
    }

    /** Paxos and Raft leader election are missing, because no stub of their later steps throws. */
    @Tag("nightly")
    @ParameterizedTest(name = "{0}")
    @DisplayName("with its later parts reset to the skeleton, a buggy solution's report starts with the bug")
    @CsvSource(textBlock = """
            ad-click-aggregation, FirstFilterOnly, ExactlyOnceWorker RowWriter ClickEndpoint ImpressionPartitioner TopReducer BatchReconciler Envelope
            capacity-planning, ShardsDivideRanks, PaymentsPlanner.plan HotelPlanner.plan MusicPlanner.plan
            chat, SeqFromZero, Handset Ratchet Capacity
            chat-routing, UnregistersAnyEpoch, SocketServer MessageRouter Backoff
            concurrent-gateway, OverfillsBucket, WorkerPool Gateway
            consistent-hashing, IntModulo, BoundedRing JumpHash RendezvousHash MaglevTable HashSlots
            file-storage, FixedLastDropped, ThreeWaySync Agent Sweeper Capacity
            hotel-booking, CapacityRounded, Bookings NightView Answers
            key-value-server, AcceptsOlderVersions, StoreLock OnceOnly CommandSession
            leaderboard, DenseRank, LiveBoard BandBoard HashBoard Answers
            map-reduce, KeepsGroupsBetweenTasks, JobCoordinator
            music-streaming, DurationsTruncated, TrackPlayer Edge FairShuffle Playlists SongIndex Plays Answers
            payment-gateway, FormatLosesSign, Payments Payouts Outbox Matching Sizes
            primary-backup, AnyServerAcknowledges, Server Client
            raft-key-value, EverybodyReplies, KeyValueMachine GroupClerk
            raft-log, BiggestMatchWins, RaftServer.compact
            sharded-key-value, LeavingGroupStays, ShardController ShardClerk
            transactions, LogsEveryRequest, ShardGroup.release ShardGroup.snapshot ShardGroup.restore
            """)
    void otherLabs(String labId, String bug, String reset) throws Exception {
        startsWithBug(labId, bug, reset);
    }

    @Test
    @DisplayName("a test that stops at a stub is not traced")
    void untracedStubs() throws Exception {
        Lab lab = PROGRAM.labFolders().lab("hotel-booking").withPublicTests();
        Scorecard card =
                graded(GRADER, lab, new Intake().read(skeleton("hotel-booking").toString()));

        assertTrue(card.tests().stream().anyMatch(TestScore::notStarted));
        assertEquals(
                List.of(),
                card.tests().stream().flatMap(test -> test.trace().stream()).toList());
    }

    @Test
    @DisplayName("a skeleton whose stubs do not throw starts with the lab's first test")
    void silentStubs() throws Exception {
        List<SourceFile> files = new ArrayList<>();
        for (SourceFile file : Overlay.flawed(Checkout.root(), "raft-election", "NoPersistOnGrant")
                .submission()
                .files()) {
            files.add(reset("raft-election", file, "RaftServer"));
        }
        Scorecard card =
                graded(GRADER, PROGRAM.labFolders().lab("raft-election"), SubmittedSources.of(files, List.of()));
        assertEquals(
                List.of("P1"),
                card.tests().stream()
                        .filter(TestScore::startHere)
                        .map(TestScore::id)
                        .toList());
    }

    private static Scorecard startsWithBug(String labId, String bug, String reset) throws Exception {
        SubmittedSources buggy = Overlay.flawed(Checkout.root(), labId, bug).submission();
        List<SourceFile> files = new ArrayList<>();
        for (SourceFile file : buggy.files()) {
            files.add(reset(labId, file, reset));
        }
        Lab lab = PROGRAM.labFolders().lab(labId);
        Scorecard card = graded(GRADER, lab, SubmittedSources.of(files, List.of()));
        String report = TerminalCard.render(
                Audience.STUDENT.of(card, lab.manifest()), TerminalCard.Style.DEFAULT, List.of(), Map.of());
        System.out.println(report);

        assertTrue(card.tests().stream().anyMatch(test -> test.stub().isPresent()), report);
        TestScore start = card.tests().stream()
                .filter(TestScore::startHere)
                .findFirst()
                .orElseThrow(() -> new AssertionError(report));
        assertTrue(report.substring(report.indexOf("\n\n") + 4).startsWith(start.id() + " "), report);
        assertFalse(report.contains("UnsupportedOperationException"), report);
        try (LabRuns runs = new LabRuns(PROGRAM, labId, COMPILER, EXAMINER)) {
            var alone = assertInstanceOf(
                    ExaminationResult.Outcomes.class,
                    runs.run(buggy, List.of(lab.manifest().test(start.id()).orElseThrow()))
                            .orElseThrow());
            assertEquals(start.rule().orElseThrow(), alone.outcomes().getFirst().rule(), "the bug alone\n" + report);
        }
        return card;
    }

    /** Replaces the named classes and methods with the skeleton's. */
    private static SourceFile reset(String labId, SourceFile file, String names) throws IOException {
        String text = file.text();
        for (String name : names.split(" ", -1)) {
            String[] typeAndMethod = name.split("\\.", -1);
            if (file.path().endsWith("/" + typeAndMethod[0] + ".java")) {
                String skeleton = Files.readString(skeleton(labId).resolve(file.path()));
                text = typeAndMethod.length == 1
                        ? skeleton
                        : text.replace(method(text, typeAndMethod[1]), method(skeleton, typeAndMethod[1]));
            }
        }
        return SourceFile.of(file.path(), text);
    }

    private static String method(String source, String name) {
        Matcher method = Pattern.compile("(?ms)^    public [^\\n(]* " + name + "\\(.*?^    }")
                .matcher(source);
        assertTrue(method.find(), name);
        return method.group();
    }

    private static Path skeleton(String labId) {
        return Checkout.root().resolve("skeletons/" + labId + "/src/main/java");
    }

    private static Scorecard graded(Grader grader, Lab lab, SubmittedSources sources) {
        Scorecard card = assertInstanceOf(
                        Grader.Graded.Verdict.class, grader.grade(lab, sources, Grader.Watcher.NOBODY))
                .card();
        assertEquals(Scorecard.Status.GRADED, card.status(), card.diagnostics().toString());
        return card;
    }

    @Test
    @DisplayName("in every lab, check sends the untouched skeleton to the first step in at most 25 lines")
    void untouched() throws Exception {
        for (String labId : PROGRAM.labFolders().ids()) {
            Lab lab = PROGRAM.labFolders().lab(labId).withPublicTests();
            Scorecard card =
                    graded(GRADER, lab, new Intake().read(skeleton(labId).toString()));
            String report = TerminalCard.progress(
                    card,
                    TerminalCard.Style.DEFAULT,
                    TerminalCard.Detail.FIRST_FAILURE,
                    List.of(),
                    List.of(),
                    Map.of());
            System.out.println(report);
            assertEquals(
                    lab.manifest().guidance().steps().getFirst().id(),
                    card.nextStep().orElseThrow().id(),
                    report);
            assertTrue(report.lines().count() <= 25, report);
        }
    }

    @Test
    @DisplayName("an imported lab recognizes the stubs of its own starter code")
    void imported(@TempDir Path folder) throws Exception {
        importedLab("deterministic", folder);
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(strings = {"threads", "standard"})
    @DisplayName("the same stubs are recognized in the other runtimes")
    void importedLab(String runtime, @TempDir Path folder) throws Exception {
        String shelf = """
                public class Shelf {
                    public Shelf() {}
                    public Shelf(int size) { %s }
                    public int count() { %s }
                    public int wrapped() {
                        try { return count(); } catch (RuntimeException e) { throw new IllegalStateException(e); }
                    }
                    public void close() { %1$s }
                    public void clear() { throw new UnsupportedOperationException("read-only"); }
                    public int first() { %s }
                    public int last() { %s }
                    public int width() { %s }
                }
                """;
        String stub = "throw new RuntimeException(\"Your code here\");";
        JUnitProject.write(
                folder,
                Map.of(
                        "solution/Shelf.java", shelf.formatted("", "return 1;", "return 1;", "return 1;", "return 1;"),
                        "project/src/main/java/Shelf.java", shelf.formatted(stub, stub, stub, stub, "return 0;"),
                        "project/src/test/java/ShelfTest.java", """
                        import static org.junit.jupiter.api.Assertions.*;
                        import org.junit.jupiter.api.Test;
                        class ShelfTest {
                            @Test void constructor() { new Shelf(3); }
                            @Test void direct() { assertEquals(1, new Shelf().count()); }
                            @Test void wrapped() { assertEquals(1, new Shelf().wrapped()); }
                            @Test void asserted() { assertDoesNotThrow(() -> new Shelf().count()); }
                            @Test void ownException() { assertEquals(1, new Shelf().first()); }
                            @Test void swallowed() { assertEquals(1, new Shelf().last()); }
                            @Test void constant() { assertEquals(1, new Shelf().width()); }
                            @Test void cleanUp() throws Exception {
                                Shelf shelf = new Shelf();
                                assertThrows(UnsupportedOperationException.class, shelf::clear);
                                try (AutoCloseable closing = shelf::close) { assertEquals(1, shelf.width()); }
                            }
                        }
                        """,
                        "student/Shelf.java",
                                shelf.formatted(
                                        stub,
                                        stub,
                                        "throw new UnsupportedOperationException(\"no first book\");",
                                        "try { return count(); } catch (RuntimeException e) { return (new int[0])[0]; }",
                                        "return 0;")));
        Program assay = new Program(folder);
        Program.Result result = assay.run(
                "new-lab",
                "shelf",
                "--from",
                "project",
                "--solution",
                "solution",
                "--dir",
                "pack",
                "--runtime",
                runtime);
        assertEquals(0, result.exitCode(), result.out() + result.err());

        result = assay.run("grade", "shelf", "student", "--labs", "pack", "--audience", "instructor", "--out", "out");

        Scorecard card = ScoreJson.read(Files.readAllBytes(folder.resolve("out/score.json")));
        assertEquals(
                List.of("Shelf.count", "Shelf.count", "Shelf.count", "Shelf.new"),
                card.tests().stream()
                        .filter(TestScore::notStarted)
                        .map(test -> test.stub().orElseThrow().name())
                        .sorted()
                        .toList(),
                result.out());
        assertEquals(
                List.of("Shelf.width", "Shelf.width"),
                card.tests().stream()
                        .filter(test -> !test.notStarted())
                        .flatMap(test -> test.stub().stream())
                        .map(Scorecard.UnwrittenMethod::name)
                        .toList(),
                result.out());
        assertEquals(8, card.tests().stream().filter(TestScore::hasFailed).count(), result.out());
    }
}
