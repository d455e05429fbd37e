package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grades an assignment with sockets. Wildcard addresses and other hosts are used only inside the sandbox. */
class SocketLabIT {
    private static final String ECHO = """
            import java.io.*;
            import java.net.*;
            class Echo {
                static void serve(ServerSocket server) throws IOException {
                    Socket client = server.accept();
                    client.getOutputStream().write(client.getInputStream().read());
                }
                static boolean isUp(InetAddress host) throws IOException { return true; }
                static int answer() throws IOException { return 42; }
            }
            """;
    private static final String TESTS = """
            //// src/test/java/EchoTest.java
            import java.io.*;
            import java.net.*;
            import org.junit.jupiter.api.*;
            class EchoTest {
                static void echo(InetAddress host) throws Exception {
                    ServerSocket server = new ServerSocket(80);
                    new Thread(() -> { try { Echo.serve(server); } catch (IOException e) { throw new UncheckedIOException(e); } }).start();
                    Socket client = new Socket(host, 80);
                    client.getOutputStream().write(7);
                    assert client.getInputStream().read() == 7;
                }
                @Test @Timeout(2) void echoes() throws Exception { echo(InetAddress.getLocalHost()); }
                @Test void probes() throws Exception { assert Echo.isUp(InetAddress.getLoopbackAddress()); }
                @Test void answers() throws Exception {
                    try { NetworkInterface.getNetworkInterfaces(); } catch (SocketException ignored) {}
                    assert Echo.answer() == 42;
                }
            }
            //// src/test/java/GradingTest.java
            import java.net.*;
            import org.junit.jupiter.api.*;
            class GradingTest {
                @Test @Timeout(2) void echoesOverIpv6() throws Exception { EchoTest.echo(InetAddress.getByName("::1")); }
                @Test void probesAgain() throws Exception { assert Echo.isUp(InetAddress.getLoopbackAddress()); }
            }
            """;
    private static final String NETWORK_TESTS = """
            //// src/test/java/NetworkTest.java
            import static org.junit.jupiter.api.Assertions.*;
            import java.net.*;
            import java.nio.channels.*;
            import java.rmi.registry.*;
            import org.junit.jupiter.api.*;
            class NetworkTest {
                @Test void otherHostsFail() throws Exception {
                    assertThrows(UnknownHostException.class, () -> InetAddress.getByName("host.invalid"));
                    assertThrows(SocketException.class, () -> new Socket("192.0.2.1", 80));
                    assertThrows(BindException.class, () -> new ServerSocket(80, 1, InetAddress.getByName("192.0.2.1")));
                    try (var socket = new DatagramSocket()) {
                        assertThrows(SocketException.class, () -> socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getByName("192.0.2.1"), 9)));
                        socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getLocalHost(), socket.getLocalPort()));
                        var packet = new DatagramPacket(new byte[1], 1);
                        socket.receive(packet);
                        assertEquals("127.0.0.1", packet.getAddress().getHostAddress());
                    }
                }
                @Test void channelStreams() throws Exception {
                    try (var server = ServerSocketChannel.open().bind(null); var client = SocketChannel.open(server.getLocalAddress()); var end = server.accept()) {
                        Channels.newOutputStream(end).write(new byte[5]);
                        java.util.function.Function<SocketChannel, java.io.InputStream> open = Channels::newInputStream;
                        assertEquals(5, Channels.newInputStream(client).available());
                        assertEquals(5, open.apply(client).available());
                    }
                }
                @Test void registry() throws Exception {
                    LocateRegistry.createRegistry(1099);
                    assertEquals(0, LocateRegistry.getRegistry().list().length);
                }
                @Test void registryAgain() throws Exception { registry(); }
                @Test void handler() { assertNull(CookieHandler.getDefault()); CookieHandler.setDefault(new CookieManager()); }
                @Test void handlerAgain() { handler(); }
            }
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void importLab() throws Exception {
        assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
        // Each pair of tests passes only if the first leaves nothing behind. Plain JUnit gets them after the import.
        // The import repeats every test, and each leftover costs a new process, so only the registry stays open there.
        String alone = (ECHO + TESTS + NETWORK_TESTS)
                .replace("read());", "read()); client.close();")
                .replace("read() == 7;", "read() == 7; client.close(); server.close();")
                .replace("(new CookieManager());", "(new CookieManager()); CookieHandler.setDefault(null);")
                .replace("new ServerSocket(80);", "new ServerSocket(0);")
                .replace("host, 80", "host, server.getLocalPort()")
                .replace("{ registry(); }", "{ assertNotNull(this); }")
                .replace("{ handler(); }", "{ assertNotNull(this); }");
        JUnitProject.write(folder.resolve("project"), JUnitProject.files("//// src/main/java/Echo.java\n" + alone));
        Program.Result result = new Program(folder)
                .run("new-lab echo --from project --dir pack --hidden Grading* --runtime standard --allow all"
                        .split(" ", -1));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("The lab agrees with an unrewritten JUnit run"), result.out());
        Map<String, String> together = JUnitProject.files(TESTS + NETWORK_TESTS);
        try (var files = Files.walk(folder.resolve("pack/labs/echo/src"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith("Test.java")).toList()) {
                Files.writeString(file, together.get("src/test/java/" + file.getFileName()));
            }
        }
    }

    private static Program.Result grade(String name, String source, String... options) throws Exception {
        JUnitProject.write(folder.resolve(name), Map.of("Echo.java", source));
        String command = "grade echo %s --labs pack --out out-%1$s %s".formatted(name, String.join(" ", options));
        Program.Result result = new Program(folder).run(command.strip().split(" ", -1));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result;
    }

    private static Map<String, Scorecard.TestScore> failures(String name) throws Exception {
        return ScoreJson.read(Files.readAllBytes(folder.resolve("out-" + name + "/score.json"))).tests().stream()
                .filter(Scorecard.TestScore::hasFailed)
                .collect(Collectors.toMap(Scorecard.TestScore::title, test -> test));
    }

    @Test
    void noPortRegistryOrHandlerOutlivesItsTest() throws Exception {
        grade("correct", ECHO);

        assertEquals(Map.of(), failures("correct"));
    }

    @Test
    void aHangNamesEachBlockedCallUnlessTheTestIsHidden() throws Exception {
        // An older thread waits in accept, as it should.
        String serve = """
                Socket client = server.accept(); new Thread(() -> { try {
                    client.getInputStream().readNBytes(2); } catch (IOException e) {} }).start();
                server.accept();
                """;
        grade("hangs", ECHO.replaceFirst("(?s)Socket client.*read\\(\\)\\);\n", serve));

        String message = failures("hangs").get("echoes").message().orElseThrow();
        assertTrue(message.endsWith("""
                These socket calls were waiting:
                  at Echo.java:6: read on the server's end of connection 1 to port 80
                  at Echo.java:7: accept on port 80
                  at test line EchoTest.java:10, called from EchoTest.java:12: read on the client's end of connection 1 to port 80\
                """), message);
        assertEquals(6, failures("hangs").get("echoes").line().orElseThrow());
        assertTrue(message.contains("Both ends of connection 1 are reading") && !message.contains("slow"), message);
        String hidden = failures("hangs").get("echoesOverIpv6").message().orElseThrow();
        assertTrue(hidden.contains("timeout") && !hidden.contains("port") && !hidden.contains("connection"), hidden);
    }

    @Test
    void theTimeoutOfAReadIsExplainedEvenIfItIsCaught() throws Exception {
        grade("caught", ECHO.replace("return 42;", """
                try (var server = new ServerSocket(81); var client = new Socket("localhost", 81)) {
                    try { new Socket("localhost", 82); } catch (ConnectException e) {}
                    client.setSoTimeout(1);
                    return client.getInputStream().read();
                } catch (SocketTimeoutException e) { return -1; }
                """));

        String message = failures("caught").get("answers").message().orElseThrow();
        assertTrue(message.contains("port 82 was refused. Listening ports at that time: 81."), message);
        assertTrue(message.contains("The server has not accepted connection 1 to port 81."), message);
    }

    @Test
    void aFailureAfterAnUnsupportedCallIsAProblemUnlessTheReferenceMakesThatCall() throws Exception {
        String source = ECHO.replace("return 42;", "return 41;")
                .replace(
                        "return true;",
                        "try { return host.isReachable(100); } catch (IOException e) { return false; }");

        Program.Result result = grade("uploads/ada", source);

        Map<String, Scorecard.TestScore> failures = failures("uploads/ada");
        for (String title : List.of("probes", "probesAgain")) {
            assertTrue(failures.get(title).followsUnsupportedCall(), title);
        }
        assertTrue(failures.get("probes").message().orElseThrow().contains("InetAddress.isReachable"));
        assertEquals(
                "This test failed after a call that its loopback network does not support.",
                failures.get("probesAgain").message().orElseThrow());
        assertFalse(failures.get("answers").followsUnsupportedCall());
        assertTrue(result.err().contains("an instructor should review"), result.err());
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC", "packs": ["pack"], "labs": {"echo": {"submissions": "uploads"}}}
                """);
        Program.Result update = new Program(folder).run("class", "update");
        assertTrue(
                (update.out() + update.err())
                        .replaceAll("\\s+", " ")
                        .contains("a network call that Assay does not support"),
                update.out() + update.err());
    }

    @Test
    @FreshProcesses
    void aCheckWithoutASandboxUsesTheLoopbackToo() throws Exception {
        JUnitProject.write(folder.resolve("local"), Map.of("Echo.java", ECHO.replace("return true;", """
                try (var server = java.nio.channels.ServerSocketChannel.open()) { return server.getClass().getName().contains("Loopback"); }
                """)));

        String id = LabManifest.read(folder.resolve("pack/labs/echo/lab.json")).tests().stream()
                .filter(test -> test.title().equals("probes"))
                .findFirst()
                .orElseThrow()
                .id();

        Program.Result result = new Program(folder)
                .runIn(List.of("-Dassay.isolation=off"), "check", "echo", "local", "--labs", "pack", "--test", id);

        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("1 of 1 selected tests passed"), result.out());
    }
}
