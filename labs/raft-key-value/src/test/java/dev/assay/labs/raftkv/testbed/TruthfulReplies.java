package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A request gets one reply, in time, and what the reply says is true and stays true. */
final class TruthfulReplies<C, A> implements Monitor<RaftMessage> {
    private final ReplicaGroup<C, A> group;
    private final List<ClientRequest<C, A>> waiting = new ArrayList<>();
    /** Those that the running handler has executed on the server that they came to. */
    private final List<ClientRequest<C, A>> due = new ArrayList<>();

    TruthfulReplies(ReplicaGroup<C, A> group) {
        this.group = group;
    }

    void arrives(ClientRequest<C, A> request) {
        waiting.add(request);
        Situation.THOUSAND_WAITING.reachedIf(waiting.size() > 1_000);
    }

    boolean waitsAt(int server) {
        return waiting.stream().anyMatch(request -> request.server == server);
    }

    /** The oldest request that waits at a running server. */
    Optional<ClientRequest<C, A>> oldestWaiting() {
        return waiting.isEmpty() ? Optional.empty() : Optional.of(waiting.getFirst());
    }

    @Override
    public void crashed(int id) {
        waiting.removeIf(request -> request.server == id);
        due.clear();
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof ServerEffect.Replied replied) {
            replied(id, group.requests.withId(replied.request()));
        } else if (effect instanceof ServerEffect.Executed executed) {
            ClientRequest<C, A> request = group.requests.withId(executed.request());
            if (request.is(ReplyStatus.ELSEWHERE)) {
                throw Violation.of(
                        "truth",
                        "A command was executed after its request had been answered with ELSEWHERE. An entry can"
                                + " outlive its leader.",
                        "S" + id + " executed request " + request.id + ", to which S" + request.server
                                + " had replied ELSEWHERE. That reply guarantees that it is never executed.")
                        .about("S" + id, "S" + request.server);
            }
            Situation.EXECUTED_AFTER_UNKNOWN.reachedIf(request.is(ReplyStatus.UNKNOWN));
            if (request.server == id) {
                due.add(request);
            }
        }
    }

    private void replied(int id, ClientRequest<C, A> request) {
        if (request.server != id || !waiting.remove(request)) {
            throw Violation.of(
                    "reply",
                    "A replica replied to a request that was not waiting there: it had already been answered, or had"
                            + " come to another server or boot.",
                    "S" + id + " replied to request " + request.id
                            + ", which is not waiting there. It was already answered, or it arrived at another server"
                            + " or before a restart.")
                    .about("S" + id, "S" + request.server);
        }
        if (request.is(ReplyStatus.DONE)) {
            requireExecuted(id, request);
        } else if (request.is(ReplyStatus.ELSEWHERE) && request.answer != null) {
            throw Violation.of(
                    "truth",
                    "A replica replied ELSEWHERE to a request whose command had been executed.",
                    "S" + id + " replied ELSEWHERE to request " + request.id + ", whose command has been executed.")
                    .about("S" + id);
        } else if (request.is(ReplyStatus.UNKNOWN) && request.ledTerm == 0 && Conventions.areEnforced()) {
            throw Violation.of(
                    "reply",
                    "A replica that did not lead when a request came replied UNKNOWN. It has to reply ELSEWHERE.",
                    "S" + id + " replied UNKNOWN to request " + request.id
                            + ", but it was not the leader when the request arrived. It must reply ELSEWHERE.")
                    .about("S" + id);
        } else if (request.ledTerm != 0 && request.ledTerm == group.process(id).ledTerm()) {
            throw Violation.of(
                    "reply",
                    "A replica replied ELSEWHERE or UNKNOWN although it still leads. A leader's only reply is DONE.",
                    "S" + id + " replied " + request.reply.status() + " to request " + request.id
                            + " although it still leads. A leader's only reply is DONE.")
                    .about("S" + id);
        }
    }

    private void requireExecuted(int id, ClientRequest<C, A> request) {
        if (request.answer == null) {
            throw Violation.of(
                    "truth",
                    "A replica replied DONE to a request whose command no machine had executed.",
                    "S" + id + " replied DONE to request " + request.id
                            + ", but no machine has executed the command of that request.")
                    .about("S" + id);
        }
        if (!request.answer.equals(request.reply.answer())) {
            throw Violation.of(
                    "truth",
                    "A replica replied with a different answer than the machine gave to that request's command.",
                    "S" + id + " replied to request " + request.id
                            + " with a different answer than apply() returned for it, which was " + request.answer
                            + ".")
                    .withHint("Reply with the value that apply() returned for this request's own entry. Only the index and the term together identify it.")
                    .about("S" + id);
        }
    }

    @Override
    public void handled(int id) {
        for (ClientRequest<C, A> request : waiting) {
            if (request.server == id) {
                requireMayWait(id, request);
            }
        }
        if (group.isRevised && group.leads(id) && !group.process(id).hasEntryInFlight() && waitsAt(id)) {
            throw Violation.of(
                    "reply",
                    "A leader left a request waiting with none of its entries in flight, so no commit will answer it.",
                    "Requests " + waiting.stream().filter(one -> one.server == id).limit(3).map(one -> one.id).toList()
                            + " wait at the leader S" + id
                            + ", but it has no entry in flight, so no commit will answer them.")
                    .withHint("Submit each command when it arrives. If you queue requests, submit the next ones after"
                            + " each commit, and reset the queue and its counters when the server steps down.")
                    .about("S" + id);
        }
        due.clear();
    }

    private void requireMayWait(int id, ClientRequest<C, A> request) {
        if (request.ledTerm == 0) {
            throw Violation.of(
                    "reply",
                    "A replica that does not lead did not reply ELSEWHERE at once.",
                    "S" + id + " is not the leader, but request() returned without replying ELSEWHERE to request "
                            + request.id + ".").about("S" + id);
        }
        if (request.ledTerm != group.process(id).ledTerm()) {
            throw Violation.of(
                    "reply",
                    "A replica was told that it no longer leads, and left a request waiting.",
                    "S" + id + " is no longer the leader, but leadership() returned without replying to request "
                            + request.id + ".").about("S" + id);
        }
        if (due.contains(request)) {
            throw Violation.of(
                    "reply",
                    "A replica executed the command of a request that was waiting there, and did not reply.",
                    "S" + id + " executed request " + request.id + ", but committed() returned without replying DONE.")
                    .about("S" + id);
        }
    }
}
