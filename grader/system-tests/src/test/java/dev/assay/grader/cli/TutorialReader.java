package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows a tutorial as a reader does.
 *
 * <p>In a {@code console} block, a line that starts with {@code $} is run in a shell. The comment {@code paragraphs: N}
 * before the block cuts each output after N paragraphs. The comment {@code edit: FILE} before a {@code java} block
 * replaces the methods of that file that have the same first lines, and {@code write: FILE} creates the file. The
 * comment {@code insert: FILE} before a {@code json} block adds its fields to that lab.json.
 */
final class TutorialReader {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(?:^<!-- (?:edit|insert|paragraphs|(?<write>write)): (?<argument>\\S+) -->\n)?"
                    + "^```(?<language>console|java|json|text)\n(?<text>.*?)^```$");
    private static final Pattern METHOD = Pattern.compile("(?ms)^( {4}public [^\n]*\\{\n).*?^ {4}}\n");
    private static final long TIMEOUT_SECONDS = 480;

    /** A call of Assay in which a shell would only split words and remove quotes. */
    private static final Pattern PLAIN_CALL =
            Pattern.compile("(?<program>(?:\\./)?assay) (?<arguments>(?<name>[a-z-]+)(?: [\\w.,/-]+| \"[\\w*]+\")*)");

    /** The commands that a tutorial has started through a launcher that a warm grader can replace. */
    private static final Set<String> LAUNCHED = ConcurrentHashMap.newKeySet();

    private final Path start;
    private final Path temporary;
    private final String launcher;

    private Optional<Path> replaceable = Optional.empty();

    /** The {@code cd} and {@code export} commands so far, which each new shell repeats. */
    private String shellState = "";

    /** A reader who begins in the folder {@code start}, and types {@code launcher} where the page says {@code ./assay}. */
    TutorialReader(Path start, Path temporary, String launcher) {
        this.start = start;
        this.temporary = temporary;
        this.launcher = launcher;
    }

    /** Lets a {@link WarmGrader} replace this launcher of the built program, after each command's first launch. */
    TutorialReader replacing(Path script) {
        replaceable = Optional.of(script);
        return this;
    }

    /** Returns the page with the actual output of its commands. */
    String follow(String text) throws Exception {
        StringBuilder actual = new StringBuilder();
        int copied = 0;
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            String argument = block.group("argument");
            if (block.group("write") != null) {
                Path file = Path.of(run("pwd").strip(), argument);
                Files.createDirectories(file.getParent());
                Files.writeString(file, block.group("text"));
            } else if (block.group("language").equals("java")) {
                edit(Path.of(run("pwd").strip(), argument), block.group("text"));
            } else if (block.group("language").equals("json") && argument != null) {
                Path file = Path.of(run("pwd").strip(), argument);
                Files.writeString(file, Files.readString(file).replace("\"parts\"", block.group("text") + "\"parts\""));
            } else if (block.group("language").equals("console")) {
                int paragraphs = argument == null ? Integer.MAX_VALUE : Integer.parseInt(argument);
                actual.append(text, copied, block.start("text")).append(transcript(block.group("text"), paragraphs));
                copied = block.end("text");
            }
        }
        return actual.append(text, copied, text.length()).toString();
    }

    private static void edit(Path file, String methods) throws IOException {
        String source = Files.readString(file);
        for (Matcher method = METHOD.matcher(methods); method.find(); ) {
            String edited = source.replaceFirst(
                    "(?ms)^" + Pattern.quote(method.group(1)) + ".*?^ {4}}\n",
                    Matcher.quoteReplacement(method.group()));
            assertNotEquals(source, edited, file + " has no method " + method.group(1));
            source = edited;
        }
        Files.writeString(file, source);
    }

    private String transcript(String block, int paragraphs) throws Exception {
        StringBuilder transcript = new StringBuilder();
        for (String line : block.lines().filter(one -> one.startsWith("$ ")).toList()) {
            String command = line.substring(2).replace("./assay", launcher);
            List<String> output =
                    List.of(run(command).replace(start.toString(), "~/assay").split("\n\n", -1));
            transcript.append(line).append('\n');
            transcript.append(String.join("\n\n", output.subList(0, Math.min(paragraphs, output.size()))));
            transcript.append(output.size() > paragraphs ? "\n...\n" : "");
            if (command.startsWith("cd ") || command.startsWith("export ")) {
                shellState += command + " || exit 9\n";
                Path current = Path.of(run("pwd").strip());
                if (Files.isDirectory(current.resolve(".assay/lib"))) {
                    PreparedCache.copyFor(current, temporary.resolve("caches"));
                }
            }
        }
        return transcript.toString();
    }

    /** Returns both output streams, without progress and the notices that depend on the machine. */
    private String run(String command) throws Exception {
        Matcher call = PLAIN_CALL.matcher(command);
        boolean isWarm = call.matches() && isReplaceable(call.group("program")) && !LAUNCHED.add(call.group("name"));
        Program.Result result = isWarm ? runWarm(call.group("arguments")) : runInShell(command);
        // Exit code 1 reports a failed test, which the student's tutorial is about.
        assertTrue(result.exitCode() <= 1, command + ": " + result.out());
        return result.out()
                .replaceAll("(?m)^(NOTE: Picked up|assay: (preparing|.*building a start-up)) .*\n", "")
                .replaceAll(command.contains(" --from ") ? "(?m)^assay: .*\n" : "(?m)^assay: sandbox level .*\n", "");
    }

    /** A student project has its own launcher and jars, so its commands are always launched. */
    private boolean isReplaceable(String program) throws Exception {
        return Program.SHARES_GRADERS
                && replaceable.isPresent()
                && Files.isSameFile(
                        replaceable.get(),
                        Path.of(run("pwd").strip())
                                .resolve(run("command -v " + program).strip()));
    }

    private Program.Result runWarm(String arguments) throws Exception {
        Map<String, String> environment = new HashMap<>();
        for (String variable : List.of(runInShell("env -0").out().split("\0"))) {
            String[] nameAndValue = variable.split("=", 2);
            environment.put(nameAndValue[0], nameAndValue[1]);
        }
        // The launcher unsets the first. The others are the shell's own, and would keep folders from sharing a grader.
        environment.keySet().removeAll(Set.of("JDK_JAVA_OPTIONS", "PWD", "OLDPWD"));
        // So would the clone's folders on the PATH, which only the shell needs to find the launcher.
        environment.put("PATH", System.getenv("PATH"));
        return WarmGrader.run(
                new WarmGrader.Settings(environment, true),
                Path.of(run("pwd").strip()),
                List.of("-Dassay.name=assay"),
                List.of(arguments.replace("\"", "").split(" ")));
    }

    private Program.Result runInShell(String command) throws Exception {
        Path log = temporary.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", shellState + command)
                .directory(start.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("ASSAY_") && !name.equals("ASSAY_HUGE_PAGES"));
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("BUILT", System.getProperty("assay.home"));
        shell.environment().put("CHECKOUT", Checkout.root().toString());
        shell.environment().put("XDG_CACHE_HOME", temporary.resolve("caches").toString());
        shell.environment().put("JDK_JAVA_OPTIONS", "-Dassay.aot=off");
        shell.environment().put("LC_ALL", "C.UTF-8");
        Process process = shell.start();
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new AssertionError(command + " did not finish");
        }
        return new Program.Result(process.exitValue(), Files.readString(log), "");
    }
}
