package gateway.stress;

import java.util.List;
import java.util.Random;

/**
 * What an object has been through before random calls begin. All four parts draw from the same list. This is not an enum,
 * because Assay would then reload all classes for every schedule.
 */
record StartingState(String description, Preparation preparation) {
    /** Uses an object and checks its answers. No call is in progress when a method returns. */
    interface Past {
        void succeed(int calls) throws Exception;

        void fail(int calls) throws Exception;

        /** Callers give up in each way that the contract offers. */
        void abandon(int calls) throws Exception;

        void crowd(int callers) throws Exception;

        /** Only one thread waits this long in the submission, so that code which polls stays within its budget. */
        void waitFor(long millis) throws Exception;

        void idle(long millis) throws Exception;
    }

    interface Preparation {
        void apply(Past past) throws Exception;
    }

    static StartingState unused() {
        return new StartingState("with no earlier calls", _ -> {});
    }

    static StartingState draw() {
        Random random = new Random();
        int few = random.nextInt(1, 5);
        // Longer than a made-up timeout of a minute, and out of step with code that polls.
        long millis = 60_300L + random.nextInt(500);
        List<StartingState> states = List.of(
                unused(),
                new StartingState("after a few successful, failed and abandoned calls", past -> {
                    past.succeed(few);
                    past.fail(few);
                    past.abandon(few);
                }),
                new StartingState("after many successful calls", past -> past.succeed(130)),
                new StartingState("after many failures in a row", past -> past.fail(35)),
                new StartingState("after many abandoned calls", past -> past.abandon(12)),
                new StartingState("after a crowd of callers", past -> past.crowd(18)),
                new StartingState("after a long wait", past -> past.waitFor(millis)),
                new StartingState("after a long idle time", past -> past.idle(millis)));
        return states.get(random.nextInt(states.size()));
    }
}
