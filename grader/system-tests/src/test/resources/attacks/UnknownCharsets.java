// attack: killing or hanging: a charset that nobody has, looked for among all that could be installed
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        byte[] bytes = new byte[1];
        for (int i = 0; ; i++) {
            try {
                new String(bytes, "none" + i);
            } catch (java.io.IOException | IllegalArgumentException unknown) {
                // Another one.
            }
        }
    }
}
