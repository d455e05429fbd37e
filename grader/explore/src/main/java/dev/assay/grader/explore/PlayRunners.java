package dev.assay.grader.explore;

import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.PlayReady;
import dev.assay.exam.protocol.PlayView;
import dev.assay.grader.admit.Admission;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.PlayChild;
import dev.assay.grader.intake.Diagnostic;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes a student's code through the steps of a check, from intake to admission, and into a child that plays. */
public final class PlayRunners implements AutoCloseable {
    private static final int MOST_PROBLEMS = 20;

    private final Compiler compiler;
    private final Installation installation;
    private final PlayChild.Factory children;

    /** The code does not compile, or uses what a submission may not use; the message names each place. */
    public static final class NotRunnable extends Exception {
        private static final long serialVersionUID = 1;

        NotRunnable(Stream<String> problems) {
            super(problems.limit(MOST_PROBLEMS).collect(Collectors.joining("\n")));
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
        this.compiler = new Compiler(caches);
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
        LabManifest manifest = lab.manifest();
        List<Path> jars = List.of(lab.contractJar(), installation.kitJar());
        Compiler.Contract contract =
                new Compiler.Contract(jars, manifest.studentPackage(), manifest.entry(), manifest.solution());
        AdmissionCheck admission = new AdmissionCheck(jars, installation.simulatorJar(), manifest.entry());
        return switch (compiler.compile(sources(manifest, path), contract)) {
            case Compiled.Diagnostics errors -> throw notRunnable(errors.diagnostics());
            case Compiled.Classes classes -> switch (admission.admit(classes)) {
                case Admission.Admitted admitted -> new InChild(children.start(lab, admitted.classes()));
                case Admission.Refused refused -> throw new NotRunnable(refused.refusals().stream()
                        .map(one -> placed(one.file(), one.line(), one.message() + "; " + one.instead())));
            };
        };
    }

    private static SubmittedSources sources(LabManifest manifest, String path) throws Rejected, NotRunnable {
        try {
            return new Intake().forPackage(manifest.studentPackage()).read(path);
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw rejected;
            }
            throw notRunnable(rejected.diagnostics());
        }
    }

    private static NotRunnable notRunnable(List<Diagnostic> errors) {
        return new NotRunnable(errors.stream().map(one -> placed(one.file(), one.line(), one.message())));
    }

    private static String placed(String file, long line, String message) {
        return file.isEmpty() ? message : file + ":" + line + ": " + message;
    }

    /** Ends the compiler. Runners stay open. */
    @Override
    public void close() {
        compiler.close();
    }
}
