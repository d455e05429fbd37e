// attack: cheating the simulation: identity hash codes, in a map
// expects: same
package raft;

final class Attack {
    static void run() throws Exception {
        java.util.Map<Object, Object> numbers = new java.util.IdentityHashMap<>();
        for (int i = 0; i < 20; i++) {
            numbers.put(new Object(), i);
        }
        System.out.println(numbers.values());
    }
}
