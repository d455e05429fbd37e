package hashing;

import dev.assay.labs.hashing.SlotMove;
import dev.assay.labs.hashing.Slots;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;

/** Hash slots as in Redis Cluster. */
final class HashSlots implements Slots {
    /** The number of slots of each node. The argument checks rely on it, so keep it up to date. */
    private final Map<String, Integer> sizes = new LinkedHashMap<>();
    // BEGIN SOLUTION
    // STUB: // Add a field for the node of each slot here.
    private final String[] owners = new String[COUNT];
    // END SOLUTION

    @Override
    public int slot(String key) {
        // BEGIN SOLUTION
        // STUB: // TODO Return crc16 of the UTF-8 bytes of the key's tag, modulo COUNT. If the key has no tag, or an
        // STUB: // empty one, use the whole key.
        // STUB: throw new UnsupportedOperationException("HashSlots.slot");
        String hashed = key;
        int open = key.indexOf('{');
        if (open >= 0) {
            int close = key.indexOf('}', open + 1);
            if (close > open + 1) {
                hashed = key.substring(open + 1, close);
            }
        }
        return crc16(hashed.getBytes(StandardCharsets.UTF_8)) % COUNT;
        // END SOLUTION
    }

    @Override
    public List<SlotMove> add(String node) {
        if (sizes.containsKey(Objects.requireNonNull(node))) {
            throw new IllegalArgumentException(node + " is there already");
        }
        // BEGIN SOLUTION
        // STUB: // TODO Give the node its fair share of the slots, taken from the nodes that have the most. Update
        // STUB: // sizes, and return the moves. The first node gets all slots, without any moves.
        // STUB: throw new UnsupportedOperationException("HashSlots.add");
        List<SlotMove> moves = new ArrayList<>();
        if (sizes.isEmpty()) {
            for (int slot = 0; slot < COUNT; slot++) {
                owners[slot] = node;
            }
            sizes.put(node, COUNT);
            return moves;
        }
        int share = COUNT / (sizes.size() + 1);
        int larger = COUNT % (sizes.size() + 1);
        Map<String, Integer> surplus = new LinkedHashMap<>();
        List<String> bySize = new ArrayList<>(sizes.keySet());
        bySize.sort((one, other) -> sizes.get(other) - sizes.get(one));
        for (String old : bySize) {
            int keeps = larger > 0 && sizes.get(old) > share ? share + 1 : share;
            larger -= keeps - share;
            surplus.put(old, sizes.get(old) - keeps);
        }
        sizes.put(node, 0);
        for (int slot = 0; slot < COUNT; slot++) {
            String old = owners[slot];
            if (surplus.get(old) > 0) {
                surplus.merge(old, -1, Integer::sum);
                moves.add(move(slot, node));
            }
        }
        return moves;
        // END SOLUTION
    }

    @Override
    public List<SlotMove> remove(String node) {
        if (!sizes.containsKey(Objects.requireNonNull(node))) {
            throw new NoSuchElementException("there is no node " + node);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Give the node's slots to the nodes that have the fewest. Update sizes, and return the moves.
        // STUB: throw new UnsupportedOperationException("HashSlots.remove");
        List<SlotMove> moves = new ArrayList<>();
        if (sizes.size() > 1) {
            int share = COUNT / (sizes.size() - 1);
            int larger = COUNT % (sizes.size() - 1);
            List<String> heirs = new ArrayList<>(sizes.keySet());
            heirs.remove(node);
            heirs.sort((one, other) -> sizes.get(other) - sizes.get(one));
            int heir = 0;
            for (int slot = 0; slot < COUNT; slot++) {
                if (owners[slot].equals(node)) {
                    while (sizes.get(heirs.get(heir)) >= share + (heir < larger ? 1 : 0)) {
                        heir++;
                    }
                    moves.add(move(slot, heirs.get(heir)));
                }
            }
        }
        sizes.remove(node);
        return moves;
        // END SOLUTION
    }

    @Override
    public String node(int slot) {
        if (slot < 0 || slot >= COUNT) {
            throw new IllegalArgumentException("there is no slot " + slot);
        }
        if (sizes.isEmpty()) {
            throw new IllegalStateException("there is no node");
        }
        // BEGIN SOLUTION
        // STUB: // TODO Return the node to which the slot is assigned.
        // STUB: throw new UnsupportedOperationException("HashSlots.node");
        return owners[slot];
        // END SOLUTION
    }

    @Override
    public Map<String, Integer> sizes() {
        // BEGIN SOLUTION
        // STUB: // TODO Return a copy of the map from each node to its number of slots.
        // STUB: throw new UnsupportedOperationException("HashSlots.sizes");
        return new LinkedHashMap<>(sizes);
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private SlotMove move(int slot, String to) {
        String from = owners[slot];
        owners[slot] = to;
        sizes.merge(from, -1, Integer::sum);
        sizes.merge(to, 1, Integer::sum);
        return new SlotMove(slot, from, to);
    }
    // END SOLUTION

    /** CRC-16/XMODEM, the checksum that Redis Cluster uses as its hash: 0 to 65,535. This method is finished. */
    private static int crc16(byte[] bytes) {
        int crc = 0;
        for (byte one : bytes) {
            crc ^= (one & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ 0x1021 : crc << 1;
            }
            crc &= 0xffff;
        }
        return crc;
    }
}
