package dev.assay.labs.raft;

import dev.assay.kit.Entry;

/** The entry point for the tests. The skeleton's class {@code raft.Solution} implements it and is finished. */
@Entry("raft.Solution")
public interface RaftSolution {
    /** A new server, not started yet. Called for every boot. */
    RaftNode server();
}
