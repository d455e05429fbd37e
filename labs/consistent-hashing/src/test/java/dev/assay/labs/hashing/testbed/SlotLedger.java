package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.labs.hashing.SlotMove;
import dev.assay.labs.hashing.Slots;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Adds and removes nodes of hash slots, books the reported moves, and checks all slots after each change. */
public final class SlotLedger {
    private final Slots slots;
    private final String[] owners = new String[Slots.COUNT];
    private final List<String> nodes = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private String change = "";

    /** A ledger of slots that have no node yet. */
    public SlotLedger(Slots slots) {
        this.slots = slots;
    }

    /** The present nodes, in the order in which they joined. */
    public List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** Adds a node that is not there, and then tries to add it again. */
    public void add(String node) {
        change = "When add() added a node, ";
        nodes.add(node);
        List<SlotMove> moves = Returned.list("The list of moves", SlotMove.class, slots.add(node));
        Refusals.attempt("Adding a node twice", IllegalArgumentException.class, () -> slots.add(Inputs.copy(node)));
        if (nodes.size() == 1) {
            require(
                    moves.isEmpty() || !Conventions.areEnforced(),
                    "moves were reported although it was the first.",
                    moves.size() + " moves");
            moves = List.of();
            Arrays.fill(owners, node);
            counts.clear();
            counts.put(node, Slots.COUNT);
        }
        book(moves, move -> node.equals(move.target()));
        int share = Slots.COUNT / nodes.size();
        require(
                !Conventions.exceeds(moves.size(), share, share + 1),
                "it got more slots than its share, rounded down.",
                moves.size() + " moves");
    }

    /** Removes a node that is there, and then tries to remove it again. */
    public void remove(String node) {
        change = "When remove() removed a node, ";
        nodes.remove(node);
        List<SlotMove> moves = Returned.list("The list of moves", SlotMove.class, slots.remove(Inputs.copy(node)));
        Refusals.attempt("Removing a node twice", NoSuchElementException.class, () -> slots.remove(node));
        if (nodes.isEmpty()) {
            require(
                    moves.isEmpty() || !Conventions.areEnforced(),
                    "moves were reported although it was the last.",
                    moves.size() + " moves");
            Refusals.attempt("node() after the last node has left", IllegalStateException.class, () -> slots.node(0));
            Require.matches(
                    "slots",
                    "After the last node had left, sizes() did not return an empty map.",
                    "The result of sizes() after the last node had left",
                    Map.of(),
                    sizes());
        } else {
            book(moves, move -> node.equals(move.source()));
        }
    }

    private void book(List<SlotMove> moves, Predicate<SlotMove> involvesNode) {
        for (SlotMove move : moves) {
            require(move.slot() >= 0 && move.slot() < Slots.COUNT, "a move named a slot that does not exist.", move);
            require(owners[move.slot()].equals(move.source()), "the source of a move did not have that slot.", move);
            require(involvesNode.test(move), "a slot moved between two other nodes.", move);
            require(nodes.contains(move.target()), "a slot moved to a node that was not there.", move);
            owners[move.slot()] = move.target();
            counts.compute(move.source(), (_, count) -> count == 1 ? null : count - 1);
            counts.merge(move.target(), 1, Integer::sum);
        }
        // Starts with the slot that was asked last before the change, whose answer may be cached.
        for (int i = -1; i < Slots.COUNT; i++) {
            int slot = i < 0 ? Slots.COUNT - 1 : i;
            String node = slots.node(slot);
            if (!owners[slot].equals(node)) {
                require(
                        false,
                        "node(slot) contradicted the returned moves.",
                        "node(" + slot + ") is " + node + ", but the moves leave that slot with " + owners[slot]);
            }
        }
        require(
                counts.keySet().equals(Set.copyOf(nodes)),
                "the reported moves left slots with a node that had left, or a node without slots.",
                counts);
        require(
                Collections.max(counts.values()) - Collections.min(counts.values()) <= 1,
                "one node ended up with at least two slots more than another.",
                counts);
        Require.matches(
                "slots",
                FixedText.of(change, "sizes() did not then return the number of slots that each node has."),
                FixedText.of(change, "the result of sizes()"),
                counts,
                sizes());
    }

    private Map<String, Integer> sizes() {
        return Returned.map("sizes()", String.class, Integer.class, slots.sizes());
    }

    private void require(boolean holds, String problem, Object evidence) {
        if (!holds) {
            throw Violation.of(
                    "slots",
                    FixedText.of(change, problem),
                    change + problem + " Found: " + evidence + ". The nodes are now " + nodes + ".");
        }
    }
}
