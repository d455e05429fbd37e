package dev.assay.labs.paxos;

import dev.assay.kit.Entry;

/** How the tests reach a solution. The skeleton's class {@code paxos.Solution} implements it; leave it as it is. */
@Entry("paxos.Solution")
public interface PaxosSolution {
    /** A new server, not started yet. Called for every boot. */
    PaxosNode server();
}
