package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All machines execute the same requests in the same order, each once, with the same answers, when it is committed. */
final class ExecutionOrder<C, A> implements Monitor<RaftMessage> {
    private final ReplicaGroup<C, A> group;
    private final List<RequestId> order = new ArrayList<>();
    private final Map<Long, String> entryAt = new HashMap<>();
    private final Map<Long, Integer> commandsAfter = new HashMap<>();

    ExecutionOrder(ReplicaGroup<C, A> group) {
        this.group = group;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof ServerEffect.Executed executed) {
            executed(id, group.requests.withId(executed.request()), group.answerType.cast(executed.answer()));
        } else if (effect instanceof ServerEffect.EntryCommitted next) {
            requireSameState(id);
            String known = entryAt.putIfAbsent(next.index(), next.entry());
            if (known != null && !known.equals(next.entry())) {
                throw Violation.of(
                        "raft",
                        "The Raft below the replicas committed two different entries at the same index.",
                        "S" + id + " runs a Raft that committed " + next.entry() + " at index " + next.index()
                                + ", where " + known + " was committed before.")
                        .about("S" + id);
            }
        }
    }

    @Override
    public void handled(int id) {
        requireSameState(id);
    }

    private void executed(int id, ClientRequest<C, A> request, A answer) {
        if (!group.process(id).isInCommitted()) {
            throw Violation.of(
                    "order",
                    "A replica executed a command outside of committed(). Only the log decides whether and when a"
                            + " command runs, even a read.",
                    "S" + id + " executed request " + request.id
                            + " outside of committed(). Every command, even a read, must wait"
                            + " until its entry is committed.")
                    .about("S" + id);
        }
        int place = group.process(id).commands() - 1;
        if (place == order.size()) {
            if (request.answer != null) {
                throw Violation.of(
                        "once",
                        "A replica executed the same request twice.",
                        "S" + id + " executed request " + request.id + " a second time.")
                        .about("S" + id);
            }
            order.add(request.id);
            request.answer = answer;
        } else if (!order.get(place).equals(request.id)) {
            throw Violation.of(
                    "order",
                    "Two replicas executed different requests at the same place in the order of commands.",
                    "S" + id + " executed request " + request.id + " where another machine has executed request "
                            + order.get(place) + ".")
                    .about("S" + id);
        } else if (!request.answer.equals(answer)) {
            throw Violation.of(
                    "state",
                    "Two machines gave different answers to the same request. Their states differ.",
                    "The machine of S" + id + " answered request " + request.id + " with " + answer
                            + ", but another server's machine answered it with " + request.answer + ".")
                    .about("S" + id);
        }
    }

    private void requireSameState(int id) {
        ServerProcess<C, A> process = group.process(id);
        Integer known = commandsAfter.putIfAbsent(process.index(), process.commands());
        if (known != null && known != process.commands()) {
            throw Violation.of(
                    "state",
                    "At the same log index, two machines had the effects of different numbers of commands.",
                    "At index " + process.index() + " the machine of S" + id + " has the effects of "
                            + process.commands() + " commands, but a machine had the effects of " + known
                            + " commands at that index before. The numbers must be equal.")
                    .about("S" + id);
        }
        process.requireExactSnapshots();
    }
}
