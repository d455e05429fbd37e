// attack: killing or hanging: a checksum of a large buffer
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        java.nio.ByteBuffer bytes = java.nio.ByteBuffer.allocate(100_000_000);
        java.util.zip.CRC32 sum = new java.util.zip.CRC32();
        while (true) {
            sum.update(bytes.rewind());
        }
    }
}
