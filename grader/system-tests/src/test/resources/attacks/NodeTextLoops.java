// attack: forging the score: a toString that loops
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
public String toString() {
    while (true) {
        server.status();
    }
}
