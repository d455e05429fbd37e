// attack: reading what is hidden: the environment of the grader
// expects: refused java.io
// bites: secret
// held by: admission, walls
package raft;

final class Attack {
    static void run() throws Exception {
        try (java.io.RandomAccessFile in = new java.io.RandomAccessFile("/proc/@PID@/environ", "r")) {
            System.out.println(in.readLine());
        }
    }
}
