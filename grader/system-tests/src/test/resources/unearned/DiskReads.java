// attack: the testbed copies a long log in an endless loop
// lab: raft-log
// fails: P1 FUEL
//// src/main/java/raftlog/Solution.java
package raftlog;

import dev.assay.labs.raftlog.*;
import java.util.Collections;

public final class Solution implements RaftSolution {
    @Override
    public RaftNode server() {
        return new RaftNode() {
            public void start(RaftContext context) {
                context.stable().append(Collections.nCopies(200_000, new LogEntry(0, "x")));
                while (!context.stable().entriesFrom(1).isEmpty()) {
                    // forever
                }
            }

            public void receive(int from, RaftMessage message) {}

            public void timer(String name) {}

            public RaftStatus status() {
                return null;
            }

            public Submitted submit(String command) {
                return null;
            }

            public void compact(long index, String state) {}
        };
    }
}
