package dev.assay.exam.box;

import dev.assay.exam.Submission;
import dev.assay.exam.TestContext;
import dev.assay.exam.Verdict;
import dev.assay.exam.play.Play;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.PlayReady;
import dev.assay.exam.protocol.PlayView;
import dev.assay.simulator.fuel.Fuel;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The main class of a child that plays. It gets an order with the submission and the public tests, then plays, and runs
 * each from its beginning with the fuel of one test. It ends when its input does.
 */
public final class PlayMain {
    private static final ExaminationOrder.Test PLAYGROUND =
            new ExaminationOrder.Test("", "The playground", "", false, List.of());

    private final ExaminationOrder order;
    private final Class<?> solutionType;
    /** Null until its classes have been initialised. All plays share it, as all schedules of a test do. */
    private SolutionLoader submission;

    private PlayMain(ExaminationOrder order) throws ClassNotFoundException {
        this.order = order;
        this.solutionType = Class.forName(order.solutionType());
    }

    /** Serves plays. Takes no arguments. */
    public static void main(String[] arguments) {
        Channel channel = Channel.claim();
        Thread.ofPlatform().name("plays").stackSize(ChildMain.STACK_BYTES).start(() -> {
            try {
                new PlayMain(channel.order()).serve(channel);
            } catch (EOFException end) {
                Runtime.getRuntime().halt(0);
            } catch (Throwable thrown) {
                channel.complain("the child has failed", thrown);
                Runtime.getRuntime().halt(1);
            }
        });
    }

    private void serve(Channel channel) throws IOException {
        channel.answer(Playground.of(solutionType)
                .map(playground -> new PlayReady(true, playground.scenarios()))
                .orElse(new PlayReady(false, List.of())));
        while (true) {
            channel.answer(run(channel.play()));
        }
    }

    private PlayView run(PlayOrder wanted) {
        PlayOrder.Start start = wanted.start();
        ExaminationOrder.Test test = start.test().isEmpty()
                ? PLAYGROUND
                : order.tests().stream().filter(one -> one.id().equals(start.test())).findFirst().orElseThrow();
        Play play = start.test().isEmpty()
                ? Play.in(solutionType)
                : Play.ofTest(test.method(), start.world(), start.seed(), start.acts());
        FaultAttribution attribution = new FaultAttribution(test);
        Capture capture = Capture.install();
        Optional<Verdict> verdict = Optional.empty();
        try {
            Submission.begin(TestContext.inBox(submission(), Optional.empty(), order.rootSeed(), 1, attribution));
            Fuel.refill(order.fuelPerTest());
            play.make(wanted.moves());
            Fuel.check();
        } catch (Throwable thrown) {
            verdict = Optional.of(attribution.judge(thrown));
        }
        Fuel.refill(order.fuelPerTest()); // to look into metered collections
        return new PlayExcerpt(play, wanted).view(verdict, capture.printed().text());
    }

    private SolutionLoader submission() {
        if (submission == null) {
            SolutionLoader fresh = new SolutionLoader(
                    SolutionLoader.SUBMISSION, order.submission(), new SubmissionClassLoader(solutionType));
            Fuel.refill(order.fuelPerTest());
            fresh.initializeAll();
            submission = fresh;
        }
        return submission;
    }
}
