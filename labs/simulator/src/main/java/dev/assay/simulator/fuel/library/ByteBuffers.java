package dev.assay.simulator.fuel.library;

import dev.assay.simulator.fuel.Bulk;
import dev.assay.simulator.fuel.Fuel;
import java.nio.ByteBuffer;

/** A buffer pays for the bytes that it makes, moves or compares. */
@InPlaceOf("java/nio/ByteBuffer")
public final class ByteBuffers {
    private ByteBuffers() {}

    public static ByteBuffer allocate(int capacity) {
        Fuel.array(capacity, 1);
        return ByteBuffer.allocate(capacity);
    }

    /** The array itself, so nothing is made. */
    public static byte[] array(ByteBuffer buffer) {
        return buffer.array();
    }

    public static ByteBuffer put(ByteBuffer buffer, int index, ByteBuffer source, int offset, int length) {
        Bulk.of(length);
        return buffer.put(index, source, offset, length);
    }

    public static ByteBuffer compact(ByteBuffer buffer) {
        Bulk.of(buffer.remaining());
        return buffer.compact();
    }

    public static boolean equals(ByteBuffer buffer, Object other) {
        Bulk.of(buffer.remaining());
        return buffer.equals(other);
    }

    public static int hashCode(ByteBuffer buffer) {
        Fuel.charge(buffer.remaining());
        return buffer.hashCode();
    }

    public static int compareTo(ByteBuffer buffer, ByteBuffer other) {
        Bulk.of(buffer.remaining());
        return buffer.compareTo(other);
    }
}
