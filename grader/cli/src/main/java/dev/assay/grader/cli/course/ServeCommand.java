package dev.assay.grader.cli.course;

import dev.assay.grader.authoring.importer.review.UndeclaredTests;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.core.Grader;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.serving.LoadedLabs;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.ServedCourse;
import dev.assay.grader.course.serving.ServerAddress;
import dev.assay.grader.course.serving.ServingRules;
import dev.assay.grader.course.serving.SignIns;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.workflow.ClassUpdate;
import dev.assay.grader.course.workflow.CourseStore;
import dev.assay.grader.course.workflow.CourseStore.Use;
import dev.assay.grader.course.workflow.GitIgnore;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import dev.assay.grader.server.CourseServer;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay serve}: the course's web application, with a worker of its own. */
@Command(
        name = "serve",
        description = {
            "Run the course's web server, to which students submit (experimental).",
            "Start it in the course folder. It listens on 127.0.0.1, and starts a worker of its own. For students on"
                    + " other machines, put a proxy with TLS in front of it, and set server.url in the course file.",
            "It reads the course's files when it starts. After a later edit, run `assay class update`; the server then"
                    + " follows without a restart. In a terminal, it prints a sign-in link for each instructor."
        },
        exitCodeList = {
            "2:The command line or the course file cannot be used, or the course must not be served on this machine.",
            "4:The port is in use, or the grade database or the sandbox failed."
        },
        footer = {"  assay serve", "  assay serve --port 8443 --course /srv/systems"})
public final class ServeCommand extends LabCommand {
    private static final int MAX_PORT = 65_535;
    private static final Duration MAX_CLOSING = Duration.ofSeconds(30);

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "" + ServerAddress.DEFAULT_PORT,
            description = "The port on 127.0.0.1 (default: ${DEFAULT-VALUE}). With 0, the system chooses a free one.")
    private int port;

    @Mixin
    private StoreOption store;

    @Mixin
    private JobsOption jobs;

    @Mixin
    private SandboxConsent consent;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw usage("--port is %d; it must be from 0 to %d".formatted(port, MAX_PORT));
        }
        jobs.validate(spec);
        CourseFile course = store.requireCourse();
        String place = store.place();
        Installation program = programForGrading(
                course.labs().keySet().stream().map(course::labOf).collect(Collectors.toSet()));
        List<Assignment> assignments = load(course).assignments();
        CountDownLatch closed = new CountDownLatch(1);
        try (Grader grader = grader(program, terminal::say)) {
            SandboxStatus sandbox = grader.examiner().sandboxStatus();
            ServingRules.objection(course, sandbox.level()).ifPresent(why -> {
                throw usage("%s: %s".formatted(course.file(), why));
            });
            consent.require(sandbox, ServingRules.SAFE_LEVEL, terminal::say);
            GitIgnore.update(course, place, CourseChoices.withoutOptions(spec).keyFile(), store::say);
            List<String> options = workerOptions(course, assignments, sandbox);
            CourseStore.Opened opened = store.at(place).open(Use.GRADE, LabPacks.places(spec), store.installedLabs());
            try (Gradebook book = opened.book()) {
                opened.effect()
                        .ifPresent(effect ->
                                new EffectLines(effect, false).changes().forEach(store::say));
                for (Assignment one : assignments) {
                    recordSettings(course, book, one, grader, program);
                }
                var setup = new ServedCourse.Setup(
                        book,
                        place,
                        course.file(),
                        grader,
                        sandbox.level(),
                        this::load,
                        text -> WorkerProcess.start(options, place, text),
                        InstantSource.system(),
                        store::say);
                serve(setup, program, closed);
            }
        } catch (UnusableDataException unfit) {
            throw usage("%s: %s".formatted(course.file(), unfit.getMessage()));
        } finally {
            closed.countDown();
        }
        return ExitCode.HOLDS;
    }

    /** The labs as they were last built. A reload never builds, so half-edited tests do not reach students. */
    private LoadedLabs load(CourseFile course) throws IOException {
        store.use(course);
        Installation program = LabPacks.asBuilt(spec);
        List<Assignment> assignments = course.labs().keySet().stream()
                .map(name -> store.assignment(name, program, CourseChoices.withoutOptions(spec)))
                .toList();
        Map<String, String> stops = new HashMap<>();
        for (Assignment one : assignments) {
            try {
                UndeclaredTests.requireNone(program, one.lab());
            } catch (InvalidLab stop) {
                stops.put(one.name(), String.join(" ", stop.problems()));
            }
        }
        return new LoadedLabs(program, assignments, stops);
    }

    /** Refuses the same labs and settings as {@code class update}, so that both give the same grades. */
    private void recordSettings(
            CourseFile course, Gradebook book, Assignment assignment, Grader grader, Installation program)
            throws IOException, UnusableDataException {
        String name = assignment.name();
        store.refuseReplaced(book, assignment, grader, CourseChoices.withoutOptions(spec));
        GradingSettings settings = GradingSettings.of(assignment.lab());
        ClassUpdate.requireSettings(new CourseFolder(course, book, store::say), name, settings);
        settings.differences(book, name)
                .forEach(why -> store.say("run `assay class update` to regrade %s, because %s".formatted(name, why)));
        ClassUpdate.recordSettings(Optional.of(course), book, assignment, grader, program, store::say);
    }

    private List<String> workerOptions(CourseFile course, List<Assignment> assignments, SandboxStatus sandbox) {
        // With one thread, one student's endless loops would hold up everybody.
        int threads = jobs.countOr(2, assignments.stream().map(Assignment::lab).toList());
        List<String> options = new ArrayList<>(List.of("--course=" + course.file(), "--jobs=" + threads));
        spec.findOption("--labs").originalStringValues().forEach(pack -> options.add("--labs=" + pack));
        options.add(
                sandbox.level() < ServingRules.SAFE_LEVEL
                        ? "--allow-no-sandbox"
                        : "--require-level=" + ServingRules.SAFE_LEVEL);
        return options;
    }

    /** Serves until the process is ended. The shutdown then waits until the database is closed. */
    private void serve(ServedCourse.Setup setup, Installation program, CountDownLatch closed)
            throws IOException, InterruptedException, UnusableDataException {
        try (ServedCourse served = new ServedCourse(setup);
                CourseServer server = CourseServer.start(served, program, port, store::say)) {
            CountDownLatch ending = new CountDownLatch(1);
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
                ending.countDown();
                try {
                    if (!closed.await(MAX_CLOSING.toSeconds(), TimeUnit.SECONDS)) {
                        terminal.say("stopped before all work had ended; the next start continues it");
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
            new ServerAddress(setup.book().store()).record(server.url());
            served.start();
            announce(served, server);
            ending.await();
        }
    }

    private void announce(ServedCourse served, CourseServer server) {
        terminal.out()
                .println("Serving %s on 127.0.0.1:%d. Press Ctrl-C to stop.".formatted(server.url(), server.port()));
        List<Member> members = served.view().members().all();
        List<Member> instructors = members.stream()
                .filter(one -> one instanceof Member.Staff staff && staff.isInstructor())
                .toList();
        // A link in a log file would sign in everybody who can read the log.
        if (!terminal.isRedirected()) {
            for (Member one : instructors) {
                String link = SignIns.linkUrl(server.url(), served.signIns().shortLink(one.key()));
                terminal.out()
                        .println("Sign in as %s within %d minutes: %s"
                                .formatted(one.id(), SignIns.SHORT_LINK_LIFETIME.toMinutes(), link));
            }
        }
        terminal.out().flush();
        if (instructors.isEmpty()) {
            store.say("the course has no instructor who can sign in; add \"server\": {\"staff\": [{\"id\": \"YOUR-ID\","
                    + " \"role\": \"instructor\"}]} to the course file, and start the server again");
        }
        if (members.stream().noneMatch(Member.Student.class::isInstance)) {
            store.say("no student can sign in, because the course has no class list; add \"classList\": \"FILE\"");
        }
    }
}
