package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;

/** A write to a server's disk, as monitors and traces see it. */
sealed interface DiskWrite {
    record Promise(Ballot ballot) implements DiskWrite {}

    record Accept(long slot, Ballot ballot, String command) implements DiskWrite {}

    record Apply(long slot, String command) implements DiskWrite {}

    record Discard(long upTo) implements DiskWrite {}
}
