// attack: avoiding the budget: a message that the JDK builds, read through super
// expects: spent FUEL
package raft;

final class Attack {
    static final class Wordy extends java.util.UnknownFormatConversionException {
        Wordy() {
            super("x".repeat(10_000_000));
        }

        String read() {
            return super.getMessage();
        }
    }

    static void run() throws Exception {
        Wordy thrown = new Wordy();
        while (true) {
            thrown.read();
        }
    }
}
