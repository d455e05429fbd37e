package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.Monitor;

/** Reports the situations that the servers of a {@link ServerBench} reach. */
final class ServerSituations implements Monitor<Record> {
    /** The first reply to a client's latest operation, and how many operations had been answered before it. */
    private record Answer(long number, int server, long millis, int rank) {}

    private final ServerBench bench;
    private final Deployment nodes;
    private final Answer[] answers;
    private final int[] lastSender;
    private int answered;

    ServerSituations(ServerBench bench) {
        this.bench = bench;
        this.nodes = bench.nodes();
        this.answers = new Answer[nodes.cluster().size()];
        this.lastSender = new int[answers.length];
    }

    @Override
    public void sent(int from, int to, Record message) {
        if (message instanceof Reply reply && (answers[to] == null || answers[to].number() < reply.number())) {
            answers[to] = new Answer(reply.number(), from, nodes.cluster().nowMillis(), answered++);
        }
    }

    @Override
    public void delivered(int from, int to, Record message) {
        if (message instanceof Request request) {
            View known = nodes.newestView(to);
            boolean isPrimary = to == bench.view().primary();
            if (!isPrimary && to == known.primary()) {
                Situation.REQUEST_AT_OLD_PRIMARY.reached();
                Situation.READ_AFTER_LATE_MESSAGE.reachedIf(
                        request.operation() instanceof Operation.Get && lastSender[to] == known.backup());
            }
            Situation.REQUEST_AT_OLD_BACKUP.reachedIf(to == known.backup() && !known.equals(bench.view()));
            Situation.REQUEST_DURING_TRANSFER.reachedIf(
                    isPrimary && !bench.isAcknowledged() && bench.view().backup() != View.NONE);
            Answer answer = answers[from];
            if (isPrimary && answer != null && answer.number() == request.number()) {
                Situation.RETRY_AT_SUCCESSOR.reachedIf(answer.server() != to);
                Situation.LATE_RETRY.reachedIf(nodes.cluster().nowMillis() - answer.millis() >= 30_000);
                Situation.RETRY_AFTER_CROWD.reachedIf(answered - answer.rank() > 1_000);
            }
        }
        lastSender[to] = from;
    }
}
