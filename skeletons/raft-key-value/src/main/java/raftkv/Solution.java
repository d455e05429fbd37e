package raftkv;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;
import dev.assay.labs.raftkv.GroupMember;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.RaftReplica;
import java.util.List;

/** How the tests reach your classes. This file is finished. You do not need to change it. */
public final class Solution implements RaftKeyValueSolution {
    @Override
    public <C, A> RaftReplica<C, A> replica() {
        return new MachineReplica<>();
    }

    @Override
    public StateMachine<KeyCommand, KeyAnswer> keyValues() {
        return new KeyValueMachine();
    }

    @Override
    public KeyValues clerk(List<GroupMember> servers, Time time) {
        return new GroupClerk(servers, time);
    }
}
