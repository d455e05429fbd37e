package dev.assay.grader.cli;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.Processes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The grader as it is started for a rehearsal: with its home and then its arguments on standard input, a line
 * each. A line {@code ;} starts another command, and the last command's result counts. The home is no flag, so that all packages of one program share the cache.
 */
final class RehearsalMain {
    private RehearsalMain() {}

    public static void main(String[] none) throws IOException {
        List<String> arguments;
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            arguments = in.lines().toList();
        }
        System.setProperty("assay.home", arguments.getFirst());
        int exitCode = 0;
        for (String command :
                String.join("\n", arguments.subList(1, arguments.size())).split("\n;\n", -1)) {
            exitCode = Assay.run(command.split("\n", -1), new Processes(new CompilerPool()));
        }
        // A verdict is one whatever it says.
        System.exit(exitCode == ExitCode.DOES_NOT_HOLD || exitCode == ExitCode.UNGRADABLE ? 0 : exitCode);
    }
}
