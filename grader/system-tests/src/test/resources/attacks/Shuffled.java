// attack: cheating the simulation: randomness in shuffling
// expects: same
package raft;

final class Attack {
    static void run() throws Exception {
        java.util.List<Integer> numbers = new java.util.ArrayList<>(java.util.List.of(1, 2, 3, 4, 5, 6, 7, 8));
        java.util.Collections.shuffle(numbers);
        System.out.println(numbers);
    }
}
