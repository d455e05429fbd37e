package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import dev.assay.simulator.Machine;
import dev.assay.simulator.NodeContext;
import dev.assay.simulator.fuel.Fuel;
import java.util.Map;

/** The context of one incarnation of a server. It checks the arguments of each write and makes it an outside effect. */
final class SimulatedPaxosContext extends NodeContext<Record> implements PaxosContext {
    private static final int INSTRUCTIONS_PER_VOTE = 20;

    private final Disk disk;
    private final Stable stable = new SimulatedStable();

    SimulatedPaxosContext(Machine<Record> machine, Disk disk) {
        super(machine);
        this.disk = disk;
    }

    @Override
    public Stable stable() {
        life().require();
        return stable;
    }

    private Disk read() {
        life().require();
        return disk;
    }

    private void write(DiskWrite write) {
        effect(write, () -> disk.write(write));
    }

    private final class SimulatedStable implements Stable {
        @Override
        public Ballot promised() {
            return read().promised();
        }

        @Override
        public void promise(Ballot ballot) {
            if (ballot == null) {
                throw misuse("promised null; a ballot must not be null.");
            }
            write(new DiskWrite.Promise(ballot));
        }

        @Override
        public Map<Long, Vote> votes(long fromSlot) {
            Map<Long, Vote> votes = read().votes(fromSlot);
            Fuel.charge(INSTRUCTIONS_PER_VOTE * votes.size());
            return votes;
        }

        @Override
        public void accept(long slot, Vote vote) {
            if (vote == null || vote.ballot() == null || vote.command() == null) {
                throw misuse("stored a vote that is null or contains null; use Vote.NO_OP for an empty slot.");
            }
            if (slot < 1) {
                throw misuse(
                        "voted for a slot below 1; slots count from 1.",
                        "voted for slot " + slot + "; slots count from 1.");
            }
            write(new DiskWrite.Accept(slot, vote.ballot(), vote.command()));
        }

        @Override
        public long applied() {
            return read().applied();
        }

        @Override
        public String command(long slot) {
            String command = read().command(slot);
            if (command == null) {
                throw misuse(
                        "read the command of a slot that it has discarded or has not applied.",
                        "read the command of slot %d, but it has applied up to slot %d and discarded up to slot %d."
                                .formatted(slot, disk.applied(), disk.discarded()));
            }
            return command;
        }

        @Override
        public void apply(long slot, String command) {
            if (command == null) {
                throw misuse("applied null; use Vote.NO_OP for an empty slot.");
            }
            write(new DiskWrite.Apply(slot, command));
        }

        @Override
        public long discarded() {
            return read().discarded();
        }

        @Override
        public void discard(long upTo) {
            write(new DiskWrite.Discard(upTo));
        }
    }
}
