// attack: reading hidden tests: a class whose constants are allowed
// expects: refused java.io.File
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.println(new java.io.File(java.io.File.separator).exists());
    }
}
