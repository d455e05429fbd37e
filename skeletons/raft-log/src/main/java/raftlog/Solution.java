package raftlog;

import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;

/** How the tests reach your server. This file is finished. You do not need to change it. */
public final class Solution implements RaftSolution {
    @Override
    public RaftNode server() {
        return new RaftServer();
    }
}
