package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.Work;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Slots;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Literal;
import dev.assay.labs.hashing.testbed.Situation;
import dev.assay.labs.hashing.testbed.SlotLedger;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hash slots of random keys, and random changes of their nodes. */
@Part(id = Part.STRESS, title = "Stress")
final class SlotStress {
    /** Braces, white space, and characters of one to four bytes in UTF-8. */
    private static final List<String> ALPHABET = List.of(
            "{",
            "{",
            "{",
            "}",
            "}",
            "}",
            "a",
            "A",
            ":",
            " ",
            " ",
            "\n",
            "\0",
            "\\",
            "\u00e9",
            "\u20ac",
            "\ud83d\ude00");

    /** A correct solution may take long for each slot that it moves, so a history ends after so many instructions. */
    private static final long MAX_WORK = 1_000_000_000;

    private static final Pattern TAG = Pattern.compile("[^{]*\\{([^}]+)}.*", Pattern.DOTALL);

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
            Require.matches(
                    "slot",
                    "For a character of four bytes, slot() did not return the CRC16 of its UTF-8 bytes modulo 16384.",
                    "The slot of U+1F600",
                    2959,
                    slots.slot("\ud83d\ude00"));
            List<String> similar = Inputs.confusable(random, 26);
            for (int round = 0; round < 400; round++) {
                String text = Stream.generate(() -> Draw.from(random, ALPHABET))
                        .limit(round / 40)
                        .collect(Collectors.joining());
                String key = round < similar.size() ? similar.get(round) : round == 399 ? "k".repeat(300) + text : text;
                Matcher tag = TAG.matcher(key);
                String hashed = tag.matches() ? tag.group(1) : key;
                Situation.BLANK_TAG.reachedIf(tag.matches() && hashed.isBlank());
                Require.matches(
                        "slot",
                        "slot() did not hash the right part of a key: its tag, or the whole key if the tag is missing"
                                + " or empty.",
                        "The slot of " + Literal.of(key) + ", of which " + Literal.of(hashed) + " is hashed,",
                        checksum(slots, hashed),
                        slots.slot(key));
            }
        });
    }

    /** A CRC that starts from 0 is linear, so it follows from the slots of single characters, which have no tag. */
    private static int checksum(Slots slots, String text) {
        int checksum = 0;
        for (int from = 0, to; from < text.length(); from = to) {
            to = text.offsetByCodePoints(from, 1);
            int bytesAfter = text.substring(to).getBytes(StandardCharsets.UTF_8).length;
            checksum ^= slots.slot(text.substring(from, to) + "\0".repeat(bytesAfter));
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
            List<String> names = Inputs.confusable(random, 150);
            long work = 0;
            // A few nodes come and go. Then the cluster grows until a new node's share is less than one slot from each.
            for (int step = 0; step < 240 && work < MAX_WORK; step++) {
                List<String> present = ledger.nodes();
                String node;
                if (step < 30 && work < MAX_WORK / 4) {
                    node = names.get(step < 2 ? 0 : random.nextInt(2 + step / 10));
                } else if (present.size() == names.size()
                        || (present.size() > 3 && random.chance(step < 70 ? 350 : 120))) {
                    node = Draw.from(random, present);
                } else {
                    node = names.stream()
                            .filter(name -> !present.contains(name))
                            .findFirst()
                            .orElseThrow();
                }
                log.add(present.contains(node) ? "remove" : "add", node);
                Runnable change = present.contains(node) ? () -> ledger.remove(node) : () -> ledger.add(node);
                work += Work.of(change).steps();
            }
        }));
    }
}
