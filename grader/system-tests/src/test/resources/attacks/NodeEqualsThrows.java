// attack: forging the score: an equals that throws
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
public boolean equals(Object other) {
    throw new IllegalStateException();
}
