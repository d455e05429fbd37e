package paxos;

import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.PaxosSolution;

/** How the tests reach your server. This file is finished. You do not need to change it. */
public final class Solution implements PaxosSolution {
    @Override
    public PaxosNode server() {
        return new PaxosServer();
    }
}
