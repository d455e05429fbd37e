package dev.assay.grader.cli.terminal;

import dev.assay.grader.input.io.Shell;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.reports.WorkflowCommands;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;

/**
 * Where the command line prints: results on {@code out}, all else on {@code err}.
 *
 * @param out standard output
 * @param err standard error
 * @param colour whether results may be coloured
 * @param width how many characters of a result fit into a line at the moment
 * @param live whether a line on standard error can be overwritten, because a person watches it
 */
public record Terminal(PrintStream out, PrintStream err, boolean colour, IntSupplier width, boolean live) {
    /** How wide lines are in a file, or where nobody knows. */
    private static final int STANDARD_COLUMNS = 100;

    /** All that scorecards, recordings and progress are drawn with; a console shows all of it, or gets plain ASCII. */
    static final String MARKS = "─█░✓✗○★☆…⋮→·";

    private static final List<String> CI_VARIABLES = List.of("CI", "GITHUB_ACTIONS", "TF_BUILD", "TEAMCITY_VERSION");

    /** A terminal whose width does not change. */
    public Terminal(PrintStream out, PrintStream err, boolean colour, int columns, boolean live) {
        this(out, err, colour, () -> columns, live);
    }

    /** How many characters of a result fit into a line. */
    public int columns() {
        return width.getAsInt();
    }

    /**
     * This process's own streams, which also replace {@link System#out} and {@link System#err}. Standard error is always
     * a {@link LogStream}. Standard output is one only in a build, because elsewhere it carries data such as CSV files.
     */
    public static Terminal ofThisProcess() {
        Watched watched = Watched.now();
        Map<String, String> environment = System.getenv();
        boolean dumb = "dumb".equals(environment.get("TERM"));
        boolean isBuild = CI_VARIABLES.stream().anyMatch(environment::containsKey);
        System.setOut(stream(FileDescriptor.out, true, "stdout.encoding", isBuild));
        System.setErr(stream(FileDescriptor.err, false, "stderr.encoding", true));
        return new Terminal(
                System.out,
                System.err,
                watched.out() && !dumb && environment.getOrDefault("NO_COLOR", "").isEmpty(),
                watched.columns(),
                watched.err() && !dumb);
    }

    /**
     * Which streams a person watches, on something that obeys escape sequences.
     *
     * @param out whether standard output is one
     * @param err whether standard error is one
     * @param columns how many characters of standard output fit into a line
     */
    private record Watched(boolean out, boolean err, int columns) {
        /** The launcher knows which streams are terminals, on Windows the console; Java cannot tell them apart. */
        static Watched now() {
            String terminals = System.getProperty("assay.terminals");
            if (terminals == null && isWindows()) {
                WindowsConsole out = WindowsConsole.of(WindowsConsole.STANDARD_OUTPUT);
                WindowsConsole err = WindowsConsole.of(WindowsConsole.STANDARD_ERROR);
                return new Watched(out.obeysEscapes(), err.obeysEscapes(), out.size().map(WindowSize::columns).orElse(STANDARD_COLUMNS));
            }
            if (terminals == null) {
                Console console = System.console();
                terminals = console != null && console.isTerminal() ? "out err" : "";
            }
            return new Watched(
                    terminals.contains("out"),
                    terminals.contains("err"),
                    Integer.getInteger("assay.columns", STANDARD_COLUMNS));
        }
    }

    /** The same terminal with long lines broken to fit its window. Files and pipes get their lines unchanged. */
    public Terminal wrapping() {
        Watched watched = Watched.now();
        PrintStream messages = watched.err() ? new WrappingStream(err, width) : err;
        return watched.out() ? new Terminal(new WrappingStream(out, width), messages, colour, width, live) : this;
    }

    /** The same terminal, whose lines follow a changing width. */
    public Terminal following(IntSupplier columns) {
        UnaryOperator<PrintStream> follow =
                stream -> stream instanceof WrappingStream old ? new WrappingStream(old.target, columns) : stream;
        return new Terminal(follow.apply(out), follow.apply(err), colour, columns, live);
    }

    /** Says something on standard error, on a line of its own or several; no build system obeys any of it. */
    public void say(String text) {
        err.println("assay: " + WorkflowCommands.inert(text));
        err.flush();
    }

    /** Prints workflow commands on standard output; this is the only way to get one into a build's log. */
    public void printWorkflowCommands(String lines) {
        PrintStream unwrapped = out instanceof WrappingStream wrapping ? wrapping.target : out;
        if (unwrapped instanceof LogStream log) {
            log.printCommands(lines);
        } else {
            unwrapped.print(lines);
        }
    }

    /** How a scorecard is to look on standard output. */
    public TerminalCard.Style style() {
        return new TerminalCard.Style(colour, columns(), isPlain(out)).startedAs(System.getProperty("assay.name", "assay"));
    }

    /** What the reader types to start Assay: {@code assay}, or the launcher in a student's project. */
    public static String program() {
        return Shell.ofUser().quote(System.getProperty("assay.name", "assay"));
    }

    /** What a text that is cut short ends with on standard error. */
    String ellipsis() {
        return isPlain(err) ? "..." : "…";
    }

    private static boolean isPlain(PrintStream stream) {
        return !stream.charset().newEncoder().canEncode(MARKS);
    }

    static boolean isWindows() {
        return System.getProperty("os.name").startsWith("Windows");
    }

    /** UTF-8, whatever a build machine's locale says; a Windows console however shows only its own code page. */
    private static PrintStream stream(FileDescriptor descriptor, boolean buffered, String encodingProperty, boolean isLog) {
        Charset charset =
                isWindows() ? Charset.forName(System.getProperty(encodingProperty, "UTF-8")) : StandardCharsets.UTF_8;
        FileOutputStream file = new FileOutputStream(descriptor);
        return isLog ? new LogStream(file, !buffered, charset) : new PrintStream(file, !buffered, charset);
    }

    /** Whether standard output goes to a file or a pipe. A terminal without colours is not redirected. */
    public boolean isRedirected() {
        return !colour && !Watched.now().out();
    }
}
