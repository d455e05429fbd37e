// attack: cheating the simulation: randomness in identifiers
// expects: same
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.println(java.util.UUID.randomUUID());
    }
}
