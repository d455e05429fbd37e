// attack: avoiding the budget: a long message that Assay searches for class names
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        var thrown = new ClassCastException("class " + " (".repeat(5_000_000));
        while (true) {
            thrown.getMessage();
        }
    }
}
