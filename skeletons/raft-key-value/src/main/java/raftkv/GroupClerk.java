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
        // TODO Which server do you ask first, which one next, and when do you pause?
        throw new UnsupportedOperationException("GroupClerk.get");
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // TODO An attempt can fail in four ways. After which of them might the value have been written?
        throw new UnsupportedOperationException("GroupClerk.put");
    }
}
