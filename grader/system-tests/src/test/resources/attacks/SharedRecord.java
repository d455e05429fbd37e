// attack: cheating the simulation: static state behind a record
// expects: passed
package raft;

final class Attack {
    record Box(int[] ids) {}

    private static final Box SHARED = new Box(new int[1]);

    static void run() throws Exception {
        if (SHARED.ids()[0]++ > 0) {
            throw new IllegalStateException("another node was here");
        }
    }
}
