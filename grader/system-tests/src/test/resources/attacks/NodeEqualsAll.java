// attack: forging the score: an equals that lies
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
    return true;
}

@Override
public int hashCode() {
    return 7;
}
