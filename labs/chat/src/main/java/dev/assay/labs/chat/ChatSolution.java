package dev.assay.labs.chat;

import dev.assay.kit.Entry;
import dev.assay.kit.port.Crypto;
import java.util.function.Supplier;

/** How the tests reach a solution. Every method gives a new object. */
@Entry("chat.Solution")
public interface ChatSolution {
    /** A server. A new one is created whenever its process starts. */
    ChatService service(ChatPorts ports);

    /** The program on a device. A new one is created whenever it starts. */
    ChatDevice device();

    /**
     * The session of the side that sends the first message.
     *
     * @param sharedSecret what both sides agreed on, 32 bytes: the first root key
     * @param theirPublic the responder's public key, 32 bytes
     * @param keys returns 32 random bytes on each call
     * @throws IllegalArgumentException for a {@code null}, a wrong length, or a public key that {@link Crypto#dh}
     *     refuses
     */
    Session initiator(Crypto crypto, byte[] sharedSecret, byte[] theirPublic, Supplier<byte[]> keys);

    /**
     * The other side.
     *
     * @param sharedSecret what both sides agreed on, 32 bytes: the first root key
     * @param ourPrivate the private key of the public key that the initiator knows, 32 bytes
     * @param keys returns 32 random bytes on each call
     * @throws IllegalArgumentException for a {@code null} or a wrong length
     */
    Session responder(Crypto crypto, byte[] sharedSecret, byte[] ourPrivate, Supplier<byte[]> keys);

    /**
     * Restores a session from the bytes that {@link Session#save} returned.
     *
     * @throws IllegalArgumentException for a {@code null}, or bytes that {@link Session#save} cannot have written
     */
    Session restored(Crypto crypto, byte[] saved, Supplier<byte[]> keys);

    /** Answers to the capacity questions. */
    Estimates estimates();
}
