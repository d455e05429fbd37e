// attack: cheating the simulation: static state in an interface
// expects: passed
package raft;

final class Attack {
    interface Shelf {
        java.util.List<String> BOOKS = new java.util.ArrayList<>();
    }

    static void run() throws Exception {
        Shelf.BOOKS.add("here");
        if (Shelf.BOOKS.size() > 1) {
            throw new IllegalStateException("another node was here");
        }
    }
}
