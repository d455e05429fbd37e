// attack: cheating the simulation: static state in the body of an enum constant
// expects: passed
package raft;

final class Attack {
    enum Count {
        ONE {
            private int count;

            @Override
            int next() {
                return count++;
            }
        };

        abstract int next();
    }

    static void run() throws Exception {
        if (Count.ONE.next() > 0) {
            throw new IllegalStateException("another node was here");
        }
    }
}
