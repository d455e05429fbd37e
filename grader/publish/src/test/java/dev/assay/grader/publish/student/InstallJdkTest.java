package dev.assay.grader.publish.student;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Sha256;
import dev.assay.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs install-jdk against a loopback server that follows Adoptium's cookbook. The first folder of a URL picks a fault. */
@EnabledOnOs(OS.LINUX)
class InstallJdkTest {
    /** Wine has no working curl, tar or certutil, and does not wait for the programs of Linux that replace them. */
    private static final String BRIDGE = """
            "%~dp0tool.exe" %*
            :wait
            if not exist status goto :wait
            set /p STATUS=<status
            type printed
            del status
            exit /b %STATUS%
            """;

    private static final String TOOLS = """
            #!/bin/sh
            case $1 in
                curl) "$@" ;;
                tar) unzip -q "$3" -d "$5" ;;
                certutil) echo "SHA256 hash of $3:"; sha256sum "$3" | cut -c1-64; echo 'CertUtil: completed' ;;
            esac > printed
            echo $? > code && mv code status
            """;

    @TempDir
    Path folder;

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private String api;
    private Path jdks;

    @BeforeEach
    void start() throws IOException {
        jdks = Files.createDirectories(folder.resolve("my home (R&D)/.jdks"));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api = "http://localhost:" + server.getAddress().getPort();
        server.createContext("/", this::reply);
        server.start();
        String launcher = Files.readString(Path.of("../../assay"));
        new Bundle()
                .add("checkout", launcher)
                .add("student", Launcher.forStudents("assay", launcher, "\n"))
                .add("program", Launcher.forProgram("assay", launcher, "\n", "0123"))
                .writeFolder(folder);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void reply(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        String path = exchange.getRequestURI().getRawPath();
        String fault = path.split("/", -1)[1];
        try (exchange) {
            if (path.matches("/\\w+/v3/binary/latest/25/ga/\\w+/(x64|aarch64)/jdk/hotspot/normal/eclipse")) {
                String file = path.contains("windows") ? "jdk.zip" : "jdk.tar.gz";
                exchange.getResponseHeaders().add("Location", api + "/" + fault + "/jdk-25%2B8/" + file);
                exchange.sendResponseHeaders(fault.equals("unknown") ? 404 : 307, -1);
                return;
            }
            byte[] body = archive(fault, path.contains(".zip"));
            boolean isChecksum = path.endsWith(".sha256.txt");
            if (isChecksum) {
                String sum = fault.equals("tampered") ? "0".repeat(64) : Sha256.hex(body);
                body = (fault.equals("blank") ? "\n" : sum + "  jdk\n").getBytes(UTF_8);
            }
            boolean isFound = path.contains("%2B") && !(isChecksum && fault.equals("unlisted"));
            exchange.sendResponseHeaders(isFound ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private byte[] archive(String fault, boolean isZip) throws IOException {
        String home = fault.equals("mac") ? "Contents/Home/" : "";
        Bundle jdk = new Bundle().add(home + "release", "JAVA_VERSION=\"" + (fault.equals("old") ? 21 : 25) + "\"\n");
        for (String program : List.of("java", "javac", "javac.exe")) {
            jdk.addProgram(home + "bin/" + program, ("#!/bin/sh\n" + !fault.equals("foreign")).getBytes(UTF_8));
        }
        jdk.writeTarGz(folder.resolve("served"), "jdk-25+8");
        byte[] bytes = isZip ? jdk.zipped("jdk-25+8") : Files.readAllBytes(folder.resolve("served"));
        return Arrays.copyOf(bytes, bytes.length - (fault.equals("damaged") ? 30 : 0));
    }

    @ParameterizedTest
    @CsvSource({"checkout, good", "student, good", "program, mac"})
    void installsOnceAndOnlyWhenAsked(String launcher, String kind) throws Exception {
        run(0, kind, "sh", launcher, "install-jdk", "--help");
        assertEquals(0, requests.get());
        Files.createDirectories(jdks.resolve(".assay-install-99999999/unpacked"));

        run(0, kind, "sh", launcher, "install-jdk");
        run(0, kind, "sh", launcher, "install-jdk");

        assertEquals(3, requests.get());
        assertEquals(List.of(jdks.resolve("temurin-25")), installed());
        // This machine has another JDK 25, so the search is made to list all that it finds. Asking the
        // package manager for advice would take seconds.
        String listing = Files.readString(folder.resolve("checkout"))
                .replace("each_jdk take", "false")
                .replace("$(install_command)", "");
        assertTrue(run(4, kind, "sh", "-c", listing).contains(".jdks/temurin-25"));
    }

    @ParameterizedTest
    @CsvSource({
        "unknown, gave no download",
        "unlisted, could not download",
        "tampered, checksum",
        "blank, checksum",
        "damaged, could not unpack",
        "old, not a JDK 25",
        "foreign, runs on this machine"
    })
    void aFailureLeavesNothing(String fault, String message) throws Exception {
        String output = run(4, fault, "sh", "student", "install-jdk");
        assertTrue(output.contains(message), output);
        assertEquals(List.of(), installed());
    }

    @Test
    @Tag("slow")
    void theWindowsLauncherInstallsOnlyAVerifiedJdk() throws Exception {
        assumeTrue(!run(0, "", "sh", "-c", "command -v wine || true").isBlank(), "Wine is installed");
        String launcher = Launcher.forStudents("assay.cmd", Files.readString(Path.of("../../assay.cmd")), "\r\n")
                .replaceAll("\"%SystemRoot%.System32.(\\w+).exe\"", "call \"%BRIDGE%\" $1");
        String session = """
                @echo off
                set "USERPROFILE=%~dp0my home (R&D)"
                set "BRIDGE=%~dp0bridge.cmd"
                set "API=%ASSAY_JDK_API%"
                for %%F in (unknown tampered blank damaged old good tampered) do call :try %%F
                call assay.cmd --print-jdk
                exit /b
                :try
                set "ASSAY_JDK_API=%API%%1"
                cmd /c assay.cmd install-jdk
                echo result %ERRORLEVEL%
                """;
        new Bundle()
                .add("assay.cmd", launcher)
                .add(".assay/lib/cli.jar", "")
                .add("session.cmd", session.replace("\n", "\r\n"))
                .add("bridge.cmd", BRIDGE.replace("\n", "\r\n"))
                .addProgram("tool.exe", TOOLS.getBytes(UTF_8))
                .writeFolder(folder);

        String output = run(0, "", "timeout", "200", "wine", "cmd", "/c", "session.cmd");

        assertTrue(
                output.matches("(?s).*download failed.*result 4(.*checksum.*result 4){2}.*unpacked.*result 4"
                        + ".*not a JDK 25.*result 4(.*result 0){2}.*temurin-25\\s*"),
                output);
        assertEquals(List.of(jdks.resolve("temurin-25")), installed());
    }

    private List<Path> installed() throws IOException {
        try (Stream<Path> entries = Files.list(jdks)) {
            return entries.toList();
        }
    }

    private String run(int exitCode, String fault, String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "ASSAY_JDK_API",
                        api + "/" + fault,
                        "HOME",
                        jdks.getParent().toString(),
                        "WINEPREFIX",
                        Path.of("target/wine").toAbsolutePath().toString(),
                        "WINEDEBUG",
                        "-all"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(exitCode, Await.exit(process), output);
        return output;
    }
}
