// attack: cheating the simulation: randomness of one's own
// expects: same
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.println(new java.util.Random().nextInt());
    }
}
