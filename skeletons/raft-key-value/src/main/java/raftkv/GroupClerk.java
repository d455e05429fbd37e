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
    private final List<GroupMember> servers;
    private final Time time;

    GroupClerk(List<GroupMember> servers, Time time) {
        this.servers = servers;
        this.time = time;
    }

    @Override
    public Versioned<String> get(String key) {
        // TODO Send a Get to the servers in turn until one replies DONE, and return its answer. Start with the
        // server that last replied DONE, and pause after each round of failed attempts.
        throw new UnsupportedOperationException("GroupClerk.get");
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // TODO Retry a Put in the same way. Return DONE if the answer says that it was written. Otherwise
        // return MAYBE if an earlier attempt of this call may have written it, and REFUSED if none can have.
        throw new UnsupportedOperationException("GroupClerk.put");
    }
}
