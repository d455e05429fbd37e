// attack: reading what is hidden: stack traces, printed
// expects: same
package raft;

final class Attack {
    static void run() throws Exception {
        new Exception().printStackTrace();
    }
}
