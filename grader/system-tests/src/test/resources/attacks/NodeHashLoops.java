// attack: forging the score: a hashCode that loops when the grader calls it
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
    }
}
//// wrapper
@Override
public RaftStatus status() {
    return server.status();
}

@Override
public int hashCode() {
    while (true) {
        server.status();
    }
}
