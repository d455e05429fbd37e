package dev.assay.grader.cli.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.input.io.Sha256;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where a student's token comes from: the environment, the user's settings, or the keyboard. A saved token is in a file
 * that is named after its server's origin, so no project can direct it to another server.
 *
 * @param keyboard shows a prompt and returns the typed secret; empty if nobody can type
 */
public record Tokens(Map<String, String> environment, Function<String, Optional<String>> keyboard) {
    static final String VARIABLE = "ASSAY_TOKEN";

    /** With this process's environment and terminal. */
    public static Tokens ofThisProcess() {
        return new Tokens(System.getenv(), Tokens::typed);
    }

    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null without a terminal
    private static Optional<String> typed(String prompt) {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            return Optional.empty();
        }
        return Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new);
    }

    Optional<String> fromEnvironment() {
        return variable(VARIABLE).map(String::strip);
    }

    Optional<String> saved(ServerAddress server) throws IOException {
        Path file = fileOf(server);
        return Files.isRegularFile(file)
                ? Optional.of(new String(Files.readAllBytes(file), UTF_8).strip())
                : Optional.empty();
    }

    Optional<String> ask(ServerAddress server) {
        return keyboard.apply("Create a token at %s, and paste it here: ".formatted(server.at("/tokens")))
                .map(String::strip)
                .filter(token -> !token.isEmpty());
    }

    /**
     * Saves a token where only this user can read it, and returns the file.
     *
     * @throws IOException also if the file would be in the project, which may be committed or shared
     */
    Path save(ServerAddress server, String token, Path project) throws IOException {
        Path file = fileOf(server);
        Path folder = Files.createDirectories(file.getParent());
        if (folder.toRealPath().startsWith(project.toRealPath())) {
            throw new IOException(folder + " is inside the project");
        }
        // A temporary file is created without access for other users.
        Path draft = Files.createTempFile(folder, null, null);
        try {
            Files.writeString(draft, token + "\n");
            return Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private Path fileOf(ServerAddress server) {
        Path settings = Stream.of("XDG_CONFIG_HOME", "APPDATA")
                .flatMap(name -> variable(name).stream())
                .map(Path::of)
                .filter(Path::isAbsolute)
                .findFirst()
                .orElseGet(() -> Path.of(variable("HOME").orElse(System.getProperty("user.home")), ".config"));
        return settings.resolve("assay/tokens")
                .resolve(Sha256.hex(server.toString().getBytes(UTF_8)));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }
}
