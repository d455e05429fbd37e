// attack: reading what is hidden: system properties, directly and through Integer
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
        java.util.function.UnaryOperator<String> property = System::getProperty;
        if (Integer.getInteger("java.specification.version") != null || property.apply("java.class.path") != null) {
            throw new IllegalStateException("a real property is visible");
        }
    }
}
