package dev.assay.labs.primarybackup.testbed;

import dev.assay.simulator.RandomStream;
import dev.assay.simulator.SentMessages;
import java.util.List;

/** Delivers earlier messages again, including those that were lost. It works with any protocol. */
final class OldMessages {
    private static final int RECENT = 4;

    private final SentMessages<Record> sent;

    OldMessages(Deployment nodes) {
        this.sent = nodes.cluster().keepMessages();
    }

    /** How many messages have been sent to a node. */
    int count(int to) {
        return sent.to(to).size();
    }

    /** Delivers those of the first {@code count} messages to a node that came from this sender, oldest first. */
    void repeat(int from, int to, int count) {
        for (SentMessages.Sent<Record> message : sent.to(to).subList(0, count)) {
            if (message.from() == from) {
                sent.deliverAgain(message);
            }
        }
    }

    /** Delivers one message each of about half of the record types, so that rare types come up as often as views. */
    void repeatSome(int to, RandomStream random) {
        for (List<SentMessages.Sent<Record>> ofType : sent.byType(to)) {
            if (random.chance(500)) {
                int range = random.chance(500) ? Math.min(RECENT, ofType.size()) : ofType.size();
                sent.deliverAgain(ofType.get(ofType.size() - 1 - random.nextInt(range)));
            }
        }
    }

    /** Chooses one message of each link and record type now. Each result delivers one of them again. */
    List<Runnable> ofEachType(RandomStream random) {
        return sent.oldOfEachType(random).stream()
                .<Runnable>map(message -> () -> sent.deliverAgain(message))
                .toList();
    }
}
