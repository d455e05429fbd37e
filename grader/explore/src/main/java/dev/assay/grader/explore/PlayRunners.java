package dev.assay.grader.explore;

import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.PlayReady;
import dev.assay.exam.protocol.PlayView;
import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.SubmissionBuild;
import dev.assay.grader.core.SubmissionBuilder;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.examine.PlayChild;
import dev.assay.grader.sandbox.examine.ToolSandbox;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes a student's code through the steps of a check, from intake to admission, and into a child that plays. */
public final class PlayRunners implements AutoCloseable {
    private final Compiler compiler;
    private final Installation installation;
    private final PlayChild.Factory children;

    /** The code does not compile, or uses what a submission may not use; the message names each place. */
    public static final class NotRunnable extends Exception {
        private static final long serialVersionUID = 1;

        NotRunnable(Stream<String> problems) {
            super(problems.collect(Collectors.joining("\n")));
        }
    }

    private record InChild(PlayChild child) implements PlayRunner {
        @Override
        public PlayReady ready() {
            return child.ready();
        }

        @Override
        public PlayView run(PlayOrder order) throws IOException {
            PlayView view = child.run(order);
            if (!view.trouble().isEmpty()) {
                throw new IOException("the lab cannot run this session: " + PrintableText.line(view.trouble(), 2_000));
            }
            return view;
        }

        @Override
        public void close() {
            child.close();
        }
    }

    /** For the labs of a program; {@code announce} is told when something has to be made first that takes seconds. */
    public PlayRunners(Installation installation, Consumer<String> announce) {
        AotCaches caches = AotCaches.postponedIn(installation.cache(), announce);
        this.installation = installation;
        this.compiler = new Compiler(caches).confinedBy(ToolSandbox.forCompiler());
        this.children = new PlayChild.Factory(installation, caches, announce);
    }

    /**
     * A runner for the code as it is now.
     *
     * @param path a folder, an archive, or {@code git:DIR@REF}
     * @throws Rejected if there is no such thing
     * @throws IOException if the child cannot be started
     */
    public PlayRunner of(Lab lab, String path) throws Rejected, NotRunnable, IOException {
        return switch (new SubmissionBuilder(installation, compiler).build(lab, path)) {
            case SubmissionBuild.Failed failed -> throw new NotRunnable(failed.problems().stream());
            case SubmissionBuild.Ready ready -> new InChild(children.start(lab, ready.admitted().classes()));
        };
    }

    /** Ends the compiler. Runners stay open. */
    @Override
    public void close() {
        compiler.close();
    }
}
