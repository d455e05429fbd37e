package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.serving.ServerAddress;
import dev.assay.grader.course.serving.SignIns;
import dev.assay.grader.course.store.ClassStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code class invite} and {@code class token}, in a course folder that has had no update. */
class ClassInviteTest {
    private static final String HOME = "assay.home";
    private static final String LIST = "student,name,email,link\nada,Ada Quill,ada@example.org,\n";

    @TempDir
    private Path folder;

    private String earlierHome;

    private record Result(int exitCode, String out, String err) {}

    @BeforeEach
    void writeCourse() throws IOException {
        // The commands list the installed labs. This installation has none.
        earlierHome = System.setProperty(HOME, folder.toString());
        Files.createDirectory(folder.resolve("labs"));
        Files.createDirectory(folder.resolve("box"));
        Files.writeString(folder.resolve("list.csv"), LIST);
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "classList": "list.csv",
                 "server": {"staff": [{"id": "prof", "role": "instructor"}, {"id": "ta", "role": "marker"}]}}""");
    }

    @AfterEach
    void restoreHome() {
        if (earlierHome == null) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, earlierHome);
        }
    }

    private Result run(String... arguments) {
        List<String> all = new ArrayList<>(List.of("class"));
        all.addAll(List.of(arguments));
        all.addAll(List.of("--course", folder.toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal =
                new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false, 100, false);
        int code = Assay.commandLine(terminal, () -> null, new Processes(new CompilerPool()), true, "")
                .execute(all.toArray(String[]::new));
        return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void invitingWritesEachPersonOnceAndKeepsTheFileOutOfGit() throws IOException {
        Result first = run("invite", "--out", path("links.csv"));
        assertTrue(first.out().startsWith("wrote 3 new links to "), first::toString);
        assertTrue(first.err().contains("the links lead to http://127.0.0.1:8080"), first::toString);
        assertTrue(Files.readAllLines(folder.resolve(".gitignore")).contains("/links.csv"));

        Files.writeString(folder.resolve("list.csv"), LIST + "ben,Ben Reed,ben@example.org,\n");
        assertEquals(0, run("invite", "--out", path("new.csv")).exitCode());
        List<String> rows = Files.readAllLines(folder.resolve("new.csv"));
        assertEquals(
                List.of("ben"),
                rows.stream().skip(1).map(row -> row.split(",", -1)[0]).toList());

        for (String input : List.of("list.csv", "class.db", "course.json")) {
            Result refused = run("invite", "--student", "ada", "--out", path(input));
            assertTrue(refused.exitCode() == 2 && refused.err().contains("would overwrite"), refused::toString);
        }
    }

    @Test
    void aTokenIsPrintedAloneAndAnOpenServerSeesItComeAndGo() throws IOException {
        Result token = run("token", "ada");
        assertTrue(token.out().matches("[0-9a-f]{64}\\R"), token::toString);
        try (ClassStore server = ClassStore.open(path("class.db"))) {
            new ServerAddress(server).record(URI.create("http://127.0.0.1:4711"));
            SignIns signIns = new SignIns(server, InstantSource.system());
            assertEquals(Optional.of("ada"), signIns.keyOfToken(token.out().strip()));

            assertEquals(
                    0,
                    run("invite", "--student", "ada", "--out", path("ada.csv")).exitCode());
            assertEquals(Optional.empty(), signIns.keyOfToken(token.out().strip()));
            assertTrue(Files.readString(folder.resolve("ada.csv")).contains(",http://127.0.0.1:4711/sign-in#"));
        }
        assertEquals(0, run("drop", "ada", "--reason", "Left.").exitCode());
        for (String other : List.of("ada", "ta", "unknown")) {
            Result refused = run("token", other);
            assertTrue(refused.exitCode() == 2 && refused.out().isEmpty(), refused::toString);
        }
    }
}
