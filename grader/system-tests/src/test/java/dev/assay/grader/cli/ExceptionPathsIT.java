package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An exception reads the same in every runtime: Java's explanation, the student's calls, and the causes. */
class ExceptionPathsIT {
    private static final String SUBMISSION = """
            import java.util.*;
            class Cases {
                static Map<String, String> cache;
                static class Node { Node next; }
                static Node after(Node node) { return node.next; }
                static int down(int n) { return n == 0 ? 1 / n : down(n - 1); }
                static int parse(String text) { return Integer.parseInt(text); }
                static void caller() { after(null); }
                static void staticField() { cache.clear(); }
                static void recursion() { down(9); }
                static void cause() {
                    try { parse("x"); } catch (NumberFormatException e) {
                        throw new IllegalStateException("no total", e); } }
                static void lambda() { List.of("x").stream().map(
                    text -> parse(text)).toList(); }
                static void hot() {
                    for (int i = 0; i < 20_000; i++) { try { after(null); } catch (NullPointerException e) {} }
                    after(null); }
                static void substitute() { String secret = null; secret.indexOf("a", 1); }
                static void endless() { endless(); }
            }
            """;

    private static final String NULL_NODE = "Your code threw java.lang.NullPointerException: Cannot read field"
            + " \"next\" because \"node\" is null\n  at Cases.after (Cases.java:5)\n";

    private static final String BAD_NUMBER =
            "java.lang.NumberFormatException: For input string: \"x\"\n  at Cases.parse (Cases.java:7)\n";

    private static final Map<String, String> EXPECTED = Map.of(
            "caller",
            NULL_NODE + "  at Cases.caller (Cases.java:8)",
            "staticField",
            "Your code threw java.lang.NullPointerException: Cannot invoke \"java.util.Map.clear()\" because"
                    + " \"Cases.cache\" is null\n  at Cases.staticField (Cases.java:9)",
            "recursion",
            "Your code threw java.lang.ArithmeticException: / by zero\n  at Cases.down (Cases.java:6), recursively\n"
                    + "  at Cases.recursion (Cases.java:10)",
            "cause",
            "Your code threw java.lang.IllegalStateException: no total\n  at Cases.cause (Cases.java:13)\n  Caused by "
                    + BAD_NUMBER + "  at Cases.cause (Cases.java:12)",
            "lambda",
            "Your code threw " + BAD_NUMBER + "  at a lambda in Cases (Cases.java:15)\n",
            "hot",
            NULL_NODE + "  at Cases.hot (Cases.java:18)",
            "substitute",
            "Your code threw java.lang.NullPointerException: Cannot invoke \"String.indexOf(String, int)\" because"
                    + " \"secret\" is null\n",
            "endless",
            "Your code recursed too deeply. Look for infinite recursion");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"deterministic", "threads", "standard"})
    @FreshProcesses
    void showsThePathAndJavasExplanationUnlessTheTestIsHidden(String runtime) throws Exception {
        Assumptions.assumeTrue(
                !runtime.equals("standard")
                        || Examiner.on(Installation.fromSystemProperties(), _ -> {})
                                .confinesStandardRuntime(),
                "there is no sandbox");
        JUnitProject.write(
                folder.resolve("project"),
                Map.of(
                        "src/main/java/Cases.java",
                        classOf("Cases", "static void %s() { return; }"),
                        "src/test/java/CasesTest.java",
                        classOf("CasesTest", "@org.junit.jupiter.api.Test void %1$s() { Cases.%1$s(); }")));
        JUnitProject.write(folder.resolve("submission"), Map.of("Cases.java", SUBMISSION));
        String importing = "new-lab cases --from project --dir pack --hidden CasesTest --accept-weak-tests --runtime ";
        assertSucceeded(new Program(folder).setUp((importing + runtime).split(" ")));

        Map<String, String> full = messages("instructor");
        Map<String, String> filtered = messages("student");

        assertEquals(EXPECTED.keySet(), full.keySet());
        assertAll(EXPECTED.keySet().stream().map(name -> () -> {
            assertTrue(full.get(name).startsWith(EXPECTED.get(name)), full.get(name));
            for (String rewritten : List.of("dev.assay", "<local", "<parameter", "$", "String.length")) {
                assertFalse(full.get(name).contains(rewritten), full.get(name));
            }
            assertTrue(filtered.get(name).matches("Your code (threw \\w+\\.|recursed [\\w ,.]+)"), filtered.get(name));
        }));
        assertTrue(full.get("endless").contains("at Cases.endless (Cases.java:20), recursively"), full.get("endless"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "store.begin(); | ended without closing a transaction",
                "store.get(null, null); | java.lang.IllegalArgumentException: the table must not be null.",
                "store.insert(new dev.assay.kit.port.Table<>(\"t\", Box.class), \"1\", new Box(new Object()));"
                        + " | cannot be sent through a port"
            })
    void aMisusedPortNamesTheCall(String statement, String message) throws Exception {
        Path project = folder.resolve("submission");
        new Bundle()
                .addAll("", Checkout.root().resolve("solutions/hotel-booking/reference"))
                .writeFolder(project);
        Path transactions = project.resolve("src/main/java/hotel/Transactions.java");
        Files.writeString(
                transactions, Files.readString(transactions).replace("try (Tx", "Trap.spring(store); try (Tx"));
        Files.writeString(
                transactions.resolveSibling("Trap.java"),
                "package hotel; class Trap { record Box(Object value) {}\n"
                        + "static void spring(dev.assay.kit.port.Store store) { " + statement + " } }");

        String out = new Program(folder)
                .run("check", "hotel-booking", "submission")
                .out()
                .replaceAll("\\s+", " ");

        assertTrue(out.contains(message), out);
        assertTrue(
                out.contains("at Trap.spring (hotel/Trap.java:2) at Transactions.run (hotel/Transactions.java:"), out);
    }

    private static String classOf(String name, String method) {
        return EXPECTED.keySet().stream()
                .sorted()
                .map(method::formatted)
                .collect(Collectors.joining("\n", "class " + name + " {\n", "\n}"));
    }

    private Map<String, String> messages(String audience) throws Exception {
        String grading = "grade cases submission --labs pack --formats json --audience ";
        assertSucceeded(new Program(folder).run((grading + audience).split(" ")));
        return ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json"))).tests().stream()
                .collect(Collectors.toMap(
                        test -> test.title().replace("()", ""),
                        test -> test.message().orElseThrow()));
    }

    private static void assertSucceeded(Program.Result result) {
        assertEquals(0, result.exitCode(), result.out() + result.err());
    }
}
