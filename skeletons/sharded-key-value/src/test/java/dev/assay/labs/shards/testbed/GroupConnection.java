package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.Groups;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import java.util.Objects;

/** One process's way to the groups. It knows what has become of a write, which the process itself may not know. */
final class GroupConnection implements Groups {
    private final ShardedSystem system;
    private final Caller caller;
    private PutTries tries = new PutTries();
    private int attemptsSinceAnswer;
    /** The group that gave the latest answer, if that was NotHere; otherwise 0. */
    private int groupWithoutShard;

    GroupConnection(ShardedSystem system, Caller caller) {
        this.system = system;
        this.caller = caller;
    }

    /** Every Put from now on is a try of a new write. */
    PutTries beginWrite() {
        tries = new PutTries();
        return tries;
    }

    @Override
    public GroupAnswer ask(int group, GroupOperation operation) {
        GroupOperation sent = PlainData.copy(Objects.requireNonNull(operation, "the operation is null"));
        if (group < 1 || sent.shard() < 0 || sent.shard() >= Configuration.SHARDS) {
            throw new IllegalArgumentException("there is no group " + group + " with a shard " + sent.shard());
        }
        // A request that arrives late still belongs to the write that it was sent for.
        PutTries write = tries;
        attemptsSinceAnswer++;
        String port = ObservedGroups.name(group);
        String words = inWords(sent);
        String call = port + "." + words;
        caller.pauses().beforeAttempt(call);
        try {
            GroupAnswer received = caller.call(port, words, () -> {
                GroupAnswer answer = system.groups().apply(group, sent);
                write.executed(sent, answer);
                if (write.isWrittenAfterRefusal()) {
                    system.reject(() -> Violation.of(
                            "truth", "put() returned REFUSED, but one of its attempts arrived later and wrote the value."));
                }
                return answer;
            });
            boolean isServed = !(received instanceof GroupAnswer.NotHere);
            Situation.LONG_OUTAGE.reachedIf(attemptsSinceAnswer > 100);
            Situation.SHARD_RETURNS.reachedIf(isServed && group == groupWithoutShard);
            attemptsSinceAnswer = 0;
            groupWithoutShard = isServed ? 0 : group;
            if (isServed) {
                caller.pauses().answered(call);
            } else {
                caller.pauses().failed(call);
            }
            return received;
        } catch (OutcomeUnknown silence) {
            write.unanswered(sent);
            caller.pauses().timedOut(call);
            throw silence;
        } catch (Unavailable refusal) {
            caller.pauses().unanswered(call);
            throw refusal;
        }
    }

    private static String inWords(GroupOperation operation) {
        return switch (operation) {
            case Get get -> "get " + get.key();
            case Put put -> "put " + put.key() + " over version " + put.version();
            case Freeze freeze -> "freeze shard " + freeze.shard() + ", number " + freeze.number();
            case Install install -> "install shard " + install.shard() + ", number " + install.number();
            case Delete delete -> "delete shard " + delete.shard() + ", number " + delete.number();
        };
    }
}
