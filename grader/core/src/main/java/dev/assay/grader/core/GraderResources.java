package dev.assay.grader.core;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.studenttests.StudentTestRuns;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.rules.checkstyle.CheckstyleRun;
import dev.assay.grader.rules.design.Review;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.Examiner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The processes, caches and background threads that a grader's submissions share. Safe for use by several threads. */
public final class GraderResources {
    /** From about this many submissions, building the start-up caches takes less time than they save. */
    private static final int MIN_SUBMISSIONS_FOR_CACHES = 16;

    final Installation installation;
    final Compiler compiler;
    final Examiner examiner;
    final SubmissionBuilder builder;
    final StudentTestRuns studentTests;
    final RepeatedChecks repeatedChecks;
    private final AotCaches caches;
    private final CheckstyleRun checkstyle;
    private final Map<Installation, String> versions = new ConcurrentHashMap<>();
    private final List<Thread> warmUps = new ArrayList<>();
    private Optional<Lab> latestLab = Optional.empty();
    private Consumer<Lab> afterClose = _ -> {};

    GraderResources(Installation installation, AotCaches caches, Compiler compiler, Examiner examiner) {
        this.installation = installation;
        this.caches = caches;
        this.compiler = compiler.confinedBy(examiner.tools());
        this.examiner = examiner;
        this.builder = new SubmissionBuilder(installation, compiler);
        this.checkstyle = new CheckstyleRun(examiner.tools(), caches);
        this.studentTests = new StudentTestRuns(installation, compiler, examiner);
        this.repeatedChecks = new RepeatedChecks(examiner);
    }

    /** Builds the missing start-up caches of the compiler and the lab's test process, unless they are postponed. */
    public void buildCaches(Lab lab) {
        compiler.buildCaches(lab);
        examiner.cacheUse(lab);
        lab.manifest().checkstyle().ifPresent(_ -> checkstyle.cacheUse(lab));
    }

    /** Announces submissions that will be graded. If they are many, start-up caches are no longer postponed. */
    public void expect(Stream<?> submissions) {
        if (!caches.buildsMissing()
                && submissions.skip(MIN_SUBMISSIONS_FOR_CACHES - 1).findAny().isPresent()) {
            caches.stopPostponing();
        }
    }

    /** Sets the last action of {@link Grader#close}. It receives the latest lab, and runs only if there is one. */
    public synchronized void afterClose(Consumer<Lab> action) {
        afterClose = action;
    }

    /** Whether a process had to start without a cache that can be built. */
    public boolean lacksFastStarts() {
        return caches.hasMissing();
    }

    /** Starts in parallel, once, the work that the first submission would otherwise wait for stage by stage. */
    synchronized void warmUp(Lab lab) {
        latestLab = Optional.of(lab);
        if (warmUps.isEmpty()) {
            warmUps.add(inBackground("starting the compiler", () -> compiler.getReady(lab)));
            warmUps.add(inBackground("testing the sandbox", examiner::sandboxStatus));
            warmUps.add(inBackground("reading the contract", () -> builder.reference(lab)));
        }
    }

    /** Checks the lab's rules and computes the grader's version while the caller waits for the test process. */
    Future<Review> startReview(Lab lab, Compiled.Classes classes) {
        var contract = List.of(lab.contractJar(), installation.kitJar());
        FutureTask<Review> review = new FutureTask<>(() -> Review.of(lab, classes, contract, checkstyle::on));
        inBackground("grader's version", this::version);
        inBackground("review", review);
        return review;
    }

    GradeInputs identity(Lab lab) {
        return GradeInputs.of(version(), ExaminationRequest.of(lab, new TreeMap<>()));
    }

    synchronized void close() {
        for (Thread warmUp : warmUps) {
            try {
                warmUp.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        repeatedChecks.endProcess();
        compiler.close();
        latestLab.ifPresent(afterClose);
    }

    private String version() {
        return versions.computeIfAbsent(installation, GradeInputs::graderVersion);
    }

    private static Thread inBackground(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).start(work);
    }
}
