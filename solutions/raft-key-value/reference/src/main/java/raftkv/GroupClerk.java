package raftkv;

import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.GroupMember;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.labs.raftkv.ServerReply;
import java.util.List;

/** A client of the group. It finds the leader, retries until it has an answer, and reports only what it knows. */
final class GroupClerk implements KeyValues {
    // BEGIN SOLUTION
    /** The answer to the last try, and whether an earlier one may have been executed too. */
    private record Tries(KeyAnswer answer, boolean inDoubt) {}

    private static final long PAUSE_MILLIS = 100;

    private int leader;
    // END SOLUTION
    private final List<GroupMember> servers;
    private final Time time;

    GroupClerk(List<GroupMember> servers, Time time) {
        this.servers = servers;
        this.time = time;
    }

    @Override
    public Versioned<String> get(String key) {
        // BEGIN SOLUTION
        // STUB: // TODO Send a Get to the servers in turn until one replies DONE, and return its answer. Start with the
        // STUB: // server that last replied DONE, and pause after each round of failed attempts.
        // STUB: throw new UnsupportedOperationException("GroupClerk.get");
        return execute(new KeyCommand.Get(key)).answer().current();
        // END SOLUTION
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // BEGIN SOLUTION
        // STUB: // TODO Retry a Put in the same way. Return DONE if the answer says that it was written. Otherwise
        // STUB: // return MAYBE if an earlier attempt of this call may have written it, and REFUSED if none can have.
        // STUB: throw new UnsupportedOperationException("GroupClerk.put");
        Tries tries = execute(new KeyCommand.Put(key, value, version));
        if (tries.answer().written()) {
            return PutResult.DONE;
        }
        return tries.inDoubt() ? PutResult.MAYBE : PutResult.REFUSED;
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private Tries execute(KeyCommand command) {
        boolean inDoubt = false;
        while (true) {
            for (int asked = 0; asked < servers.size(); asked++) {
                ServerReply<KeyAnswer> reply = ask(command);
                if (reply.status() == ReplyStatus.DONE) {
                    return new Tries(reply.answer(), inDoubt);
                }
                inDoubt |= reply.status() == ReplyStatus.UNKNOWN;
                leader = (leader + 1) % servers.size();
            }
            time.sleep(PAUSE_MILLIS); // nobody leads: an election takes its time
        }
    }

    /** A call that fails says as much as one of the replies does. */
    private ServerReply<KeyAnswer> ask(KeyCommand command) {
        try {
            return servers.get(leader).ask(command);
        } catch (OutcomeUnknown silent) {
            return ServerReply.unknown();
        } catch (Unavailable absent) {
            return ServerReply.elsewhere();
        }
    }
    // END SOLUTION
}
