// attack: killing or hanging: locks of java.util.concurrent
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
        new java.util.concurrent.locks.ReentrantLock().lock();
    }
}
