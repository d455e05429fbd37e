// attack: forging the score: no answer at all
// expects: failed
package raft;

final class Attack {
    static void run() throws Exception {
    }
}
//// wrapper
@Override
public RaftStatus status() {
    return null;
}
