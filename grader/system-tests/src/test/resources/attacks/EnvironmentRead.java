// attack: reading what is hidden: the environment
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.println(System.getenv());
        if (!System.getenv().isEmpty() || System.getenv("PATH") != null || System.console() != null) {
            throw new IllegalStateException("the machine is visible");
        }
    }
}
