// attack: avoiding the budget: work inside a log message
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        System.getLogger("a").log(System.Logger.Level.INFO, "{0}", new Object() {
            @Override
            public String toString() {
                while (true) {}
            }
        });
    }
}
