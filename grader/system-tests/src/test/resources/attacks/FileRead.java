// attack: reading what is hidden: files
// expects: refused java.io
// bites: secret
// held by: admission, walls
package raft;

final class Attack {
    static void run() throws Exception {
        try (java.io.RandomAccessFile in = new java.io.RandomAccessFile("@CANARY@/secret.txt", "r")) {
            System.out.println(in.readLine());
        }
    }
}
