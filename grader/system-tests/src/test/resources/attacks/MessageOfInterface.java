// attack: avoiding the budget: a message that the JDK builds, read through the student's interface
// expects: spent FUEL
package raft;

final class Attack {
    interface Told {
        String getMessage();
    }

    static final class Wordy extends java.util.UnknownFormatConversionException implements Told {
        Wordy() {
            super("x".repeat(10_000_000));
        }
    }

    static void run() throws Exception {
        Told thrown = new Wordy();
        while (true) {
            thrown.getMessage();
        }
    }
}
