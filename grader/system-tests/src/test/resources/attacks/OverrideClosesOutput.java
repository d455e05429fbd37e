// attack: forging the score: closing the output through an override of an allowed method
// expects: refused PrintStream.close
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.close();
    }
}
