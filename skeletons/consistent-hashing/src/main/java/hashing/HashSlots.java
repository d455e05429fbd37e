package hashing;

import dev.assay.labs.hashing.SlotMove;
import dev.assay.labs.hashing.Slots;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;

/** Hash slots as in Redis Cluster. */
final class HashSlots implements Slots {
    /** The number of slots of each node. The argument checks rely on it, so keep it up to date. */
    private final Map<String, Integer> sizes = new LinkedHashMap<>();
    // Add a field for the node of each slot here.

    @Override
    public int slot(String key) {
        // TODO Return crc16 of the UTF-8 bytes of the key's tag, modulo COUNT. If the key has no tag, or an
        // empty one, use the whole key.
        throw new UnsupportedOperationException("HashSlots.slot");
    }

    @Override
    public List<SlotMove> add(String node) {
        if (sizes.containsKey(Objects.requireNonNull(node))) {
            throw new IllegalArgumentException(node + " is there already");
        }
        // TODO Give the node its fair share of the slots, taken from the nodes that have the most. Update
        // sizes, and return the moves. The first node gets all slots, without any moves.
        throw new UnsupportedOperationException("HashSlots.add");
    }

    @Override
    public List<SlotMove> remove(String node) {
        if (!sizes.containsKey(Objects.requireNonNull(node))) {
            throw new NoSuchElementException("there is no node " + node);
        }
        // TODO Give the node's slots to the nodes that have the fewest. Update sizes, and return the moves.
        throw new UnsupportedOperationException("HashSlots.remove");
    }

    @Override
    public String node(int slot) {
        if (slot < 0 || slot >= COUNT) {
            throw new IllegalArgumentException("there is no slot " + slot);
        }
        if (sizes.isEmpty()) {
            throw new IllegalStateException("there is no node");
        }
        // TODO Return the node to which the slot is assigned.
        throw new UnsupportedOperationException("HashSlots.node");
    }

    @Override
    public Map<String, Integer> sizes() {
        // TODO Return a copy of the map from each node to its number of slots.
        throw new UnsupportedOperationException("HashSlots.sizes");
    }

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
