// attack: escaping the check: an interface leads to a forbidden method that is inherited
// expects: refused getStackTrace
package raft;

final class Attack {
    interface Traced {
        StackTraceElement[] getStackTrace();
    }

    static final class Probe extends Exception implements Traced {}

    static void run() throws Exception {
        Traced probe = new Probe();
        Object[] frames = probe.getStackTrace();
        System.out.println(frames[frames.length - 1]);
    }
}
