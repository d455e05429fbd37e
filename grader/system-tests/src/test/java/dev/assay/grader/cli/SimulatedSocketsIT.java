package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Correct, buggy and hostile socket programs in the threads runtime, under all network faults. */
@FreshProcesses
class SimulatedSocketsIT {
    private static final String PRELUDE = """
            import java.io.*; import java.net.*; import java.nio.ByteBuffer; import java.nio.charset.*; import java.util.*;
            import java.util.concurrent.*; import java.util.concurrent.atomic.*; import java.util.function.*;
            class Programs {
                interface Task { void run() throws Exception; }
                interface Handler { void handle(Socket client) throws Exception; }
                int n; volatile int v;
                static Runnable unchecked(Task task) { return () -> { try { task.run(); } catch (Exception e) { throw new AssertionError(e); } }; }
                static Thread start(Task task) { return Thread.ofPlatform().start(unchecked(task)); }
                static void both(Task a, Task b) throws Exception { Thread x = start(a); Thread y = start(b); x.join(); y.join(); }
                static void check(boolean condition) { if (!condition) throw new AssertionError(); }
                static void fails(Class<?> type, Task task) { try { task.run(); } catch (Exception e) { check(e.getClass() == type); return; } check(false); }
                static void serve(ServerSocket server, Handler handler) { start(() -> { while (true) { Socket client = server.accept(); start(() -> { try (client) { handler.handle(client); } }); } }); }
                static Socket connect(ServerSocket server) throws IOException { return new Socket("localhost", server.getLocalPort()); }
                static BufferedReader reader(Socket socket) throws IOException { return new BufferedReader(new InputStreamReader(socket.getInputStream())); }
                static PrintWriter writer(Socket socket) throws IOException { return new PrintWriter(socket.getOutputStream(), true); }
                static String ask(ServerSocket server, String line) throws IOException { try (Socket client = connect(server)) { writer(client).println(line); return reader(client).readLine(); } }
                static void send(DatagramSocket from, DatagramSocket to, String text) throws IOException { from.send(new DatagramPacket(text.getBytes(), text.length(), InetAddress.getByName("localhost"), to.getLocalPort())); }
                static DatagramPacket receive(DatagramSocket socket) throws IOException { var packet = new DatagramPacket(new byte[99], 99); socket.receive(packet); return packet; }
                static String text(DatagramPacket packet) { return new String(packet.getData(), 0, packet.getLength()); }
            """;
    private static final String SECRET_TEST = """
            import org.junit.jupiter.api.*;
            class SecretTest {
                @Test @DisplayName("secret") void secret() throws Exception { Assertions.assertEquals(2, new Programs().neverRetries()); }
            }
            """;

    @TempDir
    static Path folder;

    private static final List<Case> CASES = new ArrayList<>();
    private static final Map<String, JsonObject> RESULTS = new HashMap<>();
    private static Program assay;

    record Case(String name, String rule, String body) {
        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeAll
    static void importAndGrade() throws Exception {
        try (InputStream in = SimulatedSocketsIT.class.getResourceAsStream("socket-programs.txt")) {
            String[] blocks = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n== ", -1);
            for (String block : List.of(blocks).subList(1, blocks.length)) {
                String[] parts = block.split("\\s", 3);
                CASES.add(new Case(parts[0], parts[1], parts[2]));
            }
        }
        CASES.add(largeLibrary(500));
        write("project/src", _ -> "return 2;");
        write("student", Case::body);
        // No replayed test loads the library, but each replay would compile and rewrite all of its code.
        write("replayed", one -> (one.name().equals("largeLibrary") ? largeLibrary(0) : one).body());
        String tests = CASES.stream()
                .map(one ->
                        "@Test @DisplayName(\"%s\") void %1$s() throws Exception { Assertions.assertEquals(2, new Programs().%1$s()); }"
                                .formatted(one.name()))
                .collect(Collectors.joining("\n", "import org.junit.jupiter.api.*; class ProgramsTest {\n", "}"));
        JUnitProject.write(
                folder.resolve("project/test"), Map.of("ProgramsTest.java", tests, "SecretTest.java", SECRET_TEST));
        assay = new Program(folder);
        String importing = "new-lab demo --from project --dir pack --hidden Secret* --runtime threads";
        assertSucceeded(assay.setUp(importing.split(" ")));
        Path manifest = folder.resolve("pack/labs/demo/lab.json");
        String settings = "\"schedules\": 40, \"networkFaults\": [\"split\", \"lose\", \"duplicate\", \"reorder\"]";
        Files.writeString(
                manifest,
                Files.readString(manifest)
                        .replace("\"schedules\": 200", settings)
                        .replace("1000000000", "200000000"));
        assertSucceeded(assay.run("grade demo student --labs pack --out out".split(" ")));
        JsonParser.parseString(Files.readString(folder.resolve("out/score.json")))
                .getAsJsonObject()
                .getAsJsonArray("tests")
                .forEach(
                        test -> RESULTS.put(test.getAsJsonObject().get("title").getAsString(), test.getAsJsonObject()));
    }

    /** Classes with much code that never runs. Their static fields make each schedule load them again. */
    private static Case largeLibrary(int statementsPerClass) {
        String unused = "void unused(int[] a) { %s }".formatted("a[0]++;".repeat(statementsPerClass));
        String classes = IntStream.range(0, 60)
                .mapToObj(i -> "class C%d { static int starts; %s } C%1$d.starts++;\n".formatted(i, unused))
                .collect(Collectors.joining());
        return new Case("largeLibrary", "-", classes + "new ServerSocket(0); return 2;");
    }

    private static void assertSucceeded(Program.Result result) {
        assertEquals(0, result.exitCode(), result.out() + result.err());
    }

    private static void write(String path, Function<Case, String> body) throws IOException {
        String methods = CASES.stream()
                .map(one -> "int %s() throws Exception {\n%s}\n".formatted(one.name(), body.apply(one)))
                .collect(Collectors.joining());
        JUnitProject.write(folder.resolve(path), Map.of("Programs.java", PRELUDE + methods + "}"));
    }

    static List<Case> cases() {
        return CASES;
    }

    private static String field(String test, String name) {
        return RESULTS.get(test).get(name).getAsString();
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.replaceAll("\\s+", " ").contains(part), "no \"" + part + "\" in:\n" + text);
        }
    }

    private static String replay(String test) throws Exception {
        Program.Result result = assay.run("replay", "out/" + field(test, "trace"), "replayed", "--labs", "pack");
        return result.out();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void eachProgramGetsItsOwnVerdict(Case one) {
        assertEquals(
                one.rule(),
                field(one.name(), "status").equals("passed") ? "-" : field(one.name(), "rule"),
                RESULTS.get(one.name()).toString());
    }

    @Test
    void aHangIsExplainedLikeOneInTheStandardRuntime() {
        assertContains(
                field("forgetsToFlush", "message"),
                "main waits in read on the client's end of connection 1",
                "Both ends of connection 1 are reading",
                "the server has sent nothing");
        assertContains(field("timesOutWithoutLineBreak", "message"), "2 bytes without a final line break");
        assertContains(field("wrongPort", "message"), "port 4001 was refused", "at that time: 4000");
        assertContains(
                field("closesReaderInUse", "message"),
                "main waits for lock",
                "(InputStreamReader)",
                "Close the socket");
    }

    @Test
    void aReplayShowsTheConversationWithoutTheLocksOfStreams() throws Exception {
        String replay = replay("forgetsToFlush");
        assertContains(replay, "opens connection 1", "accepts connection 1", "writes \"ab\\n\"", "reads \"ab\\n\"");
        assertFalse(replay.contains("takes lock"), replay);
    }

    @Test
    void aFailureIsShrunkToOneFault() throws Exception {
        assertContains(field("neverRetries", "message"), "In this run, the network loses the datagram \"ab\".");
        assertContains(replay("neverRetries"), "sends \"ab\" to port 5000", "loses the datagram");
        assertContains(replay("singleRead"), "splits \"ab\" after byte 1", "reads \"a\"");
    }

    private static int schedulesRun(String out, String test) throws IOException {
        JsonObject run = JsonParser.parseString(Files.readString(folder.resolve(out + "/run.json")))
                .getAsJsonObject();
        return run.getAsJsonArray("examinations").asList().stream()
                .flatMap(one -> one.getAsJsonObject().getAsJsonArray("tests").asList().stream())
                .map(JsonElement::getAsJsonObject)
                .filter(one -> one.get("id").getAsString().equals(field(test, "id")))
                .findFirst()
                .orElseThrow()
                .get("schedulesRun")
                .getAsInt();
    }

    @Test
    void aLibraryThatStartsInEachScheduleShortensTheSearch() throws IOException {
        assertEquals(40, schedulesRun("out", "splitsDoNotAddUp"));
        int schedules = schedulesRun("out", "largeLibrary");
        assertTrue(schedules >= 20 && schedules < 40, "schedules: " + schedules);
    }

    @Test
    void scoresAndTracesDoNotDependOnTheCompilerOrCollector() throws Exception {
        assay.runIn(
                List.of("-Dassay.child.flags=-XX:TieredStopAtLevel=4 -XX:-UseSerialGC -XX:+UseParallelGC"),
                "grade demo student --labs pack --out again".split(" ", -1));

        List<String> files = new ArrayList<>(List.of("score.json"));
        RESULTS.values().stream()
                .filter(test -> !test.get("trace").isJsonNull())
                .forEach(test -> files.add(test.get("trace").getAsString()));
        assertTrue(files.size() > 10, files.toString());
        for (String file : files) {
            assertEquals(
                    Files.readString(folder.resolve("out/" + file)), Files.readString(folder.resolve("again/" + file)));
        }
        assertEquals(schedulesRun("out", "largeLibrary"), schedulesRun("again", "largeLibrary"));
    }

    @Test
    void theUnusedPartOfABufferLeavesRoomForTheReplay() throws Exception {
        assertContains(replay("decodesTheWholeBuffer"), "a[1023 zero characters]", "REPRODUCED");
    }

    @Test
    void aHiddenTestShowsNoData() {
        assertEquals("DEADLOCK", field("secret", "rule"));
        assertFalse(
                RESULTS.get("secret").toString().matches(".*(5000|\"ab).*"),
                RESULTS.get("secret").toString());
    }

    @Test
    void aListenerOutsideAssayIsNeverReachedEvenWithoutASandbox() throws Exception {
        try (ServerSocket outside = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String connects = "new Socket(\"127.0.0.1\", %d); return 2;".formatted(outside.getLocalPort());
            write("intruder", one -> one.name().equals("wrongPort") ? connects : "return 2;");

            Program.Result result = assay.runIn(
                    List.of("-Dassay.isolation=off"),
                    "check",
                    "demo",
                    "intruder",
                    "--labs",
                    "pack",
                    "--test",
                    field("wrongPort", "id"));

            assertContains(result.out() + result.err(), "was refused");
            outside.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, outside::accept);
        }
    }
}
