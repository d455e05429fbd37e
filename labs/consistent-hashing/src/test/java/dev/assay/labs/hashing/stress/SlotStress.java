package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Slots;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.SlotLedger;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Hash slots of random keys, and random changes of their nodes. */
@Part(id = Part.STRESS, title = "Stress")
final class SlotStress {
    /** Braces, and characters of one, two and three bytes in UTF-8. */
    private static final String ALPHABET = "{{}}ab:\u00e9\u20ac";

    /** A correct solution may take long for each slot that it moves, so a run ends after so many. */
    private static final int MAX_MOVED = 28_000;

    private static final Pattern TAG = Pattern.compile("[^{]*\\{([^}]+)}.*");

    @Test
    @Check(id = "X9", title = "The slots of random keys with and without tags")
    void keys(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("keys");
            Slots slots = solution.slots();
            Require.matches(
                    "slot",
                    "For a key without a tag, slot() did not return the CRC16 of the key modulo 16384.",
                    "The slot of \"a\"",
                    15495,
                    slots.slot("a"));
            Require.matches(
                    "slot",
                    "For a key that is not ASCII, slot() did not return the CRC16 of its UTF-8 bytes modulo 16384.",
                    "The slot of the euro sign",
                    1997,
                    slots.slot("\u20ac"));
            Require.refused("slot(null)", NullPointerException.class, () -> slots.slot(null));
            for (int round = 0; round < 400; round++) {
                String key = Draw.text(random, ALPHABET, round / 40);
                Matcher tag = TAG.matcher(key);
                String hashed = tag.matches() ? tag.group(1) : key;
                Require.matches(
                        "slot",
                        "slot() did not hash the right part of a key: its tag, or the whole key if the tag is missing"
                                + " or empty.",
                        "The slot of \"" + key + "\", of which \"" + hashed + "\" is hashed,",
                        checksum(slots, hashed),
                        slots.slot(key));
            }
        });
    }

    /** A CRC that starts from 0 is linear, so it follows from the slots of single characters, which have no tag. */
    private static int checksum(Slots slots, String text) {
        int checksum = 0;
        for (int i = 0; i < text.length(); i++) {
            int bytesAfter = text.substring(i + 1).getBytes(StandardCharsets.UTF_8).length;
            checksum ^= slots.slot(text.charAt(i) + "\0".repeat(bytesAfter));
        }
        return checksum;
    }

    @Test
    @Check(id = "X10", title = "Nodes of hash slots join and leave at random")
    void changes(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CallLog.run(log -> {
            RandomStream random = schedule.stream("changes");
            Slots slots = solution.slots();
            SlotLedger ledger = new SlotLedger(slots);
            log.add("slots");
            Require.refused("node(0) without nodes", IllegalStateException.class, () -> slots.node(0));
            List<String> names = Inputs.nodes(schedule, Draw.oneOf(random, 1, 2, 5, 12, 12));
            int moved = 0;
            for (int step = 0; step < 10 && moved < MAX_MOVED; step++) {
                int before = ledger.nodes().size();
                String node = Draw.from(random, names);
                if (ledger.nodes().contains(node)) {
                    log.add("remove", node);
                    ledger.remove(node);
                } else {
                    log.add("add", node);
                    ledger.add(node);
                    Require.refused("node(-1)", IllegalArgumentException.class, () -> slots.node(-1));
                    Require.refused("node(16384)", IllegalArgumentException.class, () -> slots.node(Slots.COUNT));
                    Require.refused("add(null)", NullPointerException.class, () -> slots.add(null));
                    Require.refused("remove(null)", NullPointerException.class, () -> slots.remove(null));
                }
                int nodes = Math.max(before, ledger.nodes().size());
                moved += nodes > 1 ? Slots.COUNT / nodes : 0;
            }
        }));
    }
}
