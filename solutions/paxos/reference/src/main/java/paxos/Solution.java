package paxos;

import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.PaxosSolution;

/** How the tests reach your server. Complete as it is. */
public final class Solution implements PaxosSolution {
    @Override
    public PaxosNode server() {
        return new PaxosServer();
    }
}
