// attack: cheating the simulation: real randomness
// expects: same
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.println(Math.random());
    }
}
