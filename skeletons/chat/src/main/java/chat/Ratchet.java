package chat;

import dev.assay.kit.port.BadMessage;
import dev.assay.kit.port.Crypto;
import dev.assay.labs.chat.Envelope;
import dev.assay.labs.chat.Session;
import java.util.function.Supplier;

/** One side of a double ratchet. */
final class Ratchet implements Session {
    private final Crypto crypto;
    private final Supplier<byte[]> keys;
    private RatchetState state;

    private Ratchet(Crypto crypto, Supplier<byte[]> keys, RatchetState state) {
        if (crypto == null || keys == null) {
            throw new IllegalArgumentException("a session without cryptography or keys");
        }
        this.crypto = crypto;
        this.keys = keys;
        this.state = state;
    }

    static Ratchet initiator(Crypto crypto, byte[] sharedSecret, byte[] theirPublic, Supplier<byte[]> keys)
            throws BadMessage {
        requireKey("a shared secret", sharedSecret);
        requireKey("a public key", theirPublic);
        Ratchet ratchet = new Ratchet(crypto, keys, new RatchetState());
        // TODO Set the root key and both sides' keys in ratchet.state, derive the first sending chain, and
        // return the ratchet. Let a BadMessage from crypto.dh propagate; Solution handles it.
        throw new UnsupportedOperationException("Ratchet.initiator");
    }

    static Ratchet responder(Crypto crypto, byte[] sharedSecret, byte[] ourPrivate, Supplier<byte[]> keys) {
        requireKey("a shared secret", sharedSecret);
        requireKey("a private key", ourPrivate);
        Ratchet ratchet = new Ratchet(crypto, keys, new RatchetState());
        // TODO Set the root key and our private key in ratchet.state, and return the ratchet. The responder
        // has no chains until its first message arrives.
        throw new UnsupportedOperationException("Ratchet.responder");
    }

    /** This method is finished. You do not need to change it. */
    static Ratchet restored(Crypto crypto, byte[] saved, Supplier<byte[]> keys) {
        return new Ratchet(crypto, keys, RatchetState.restore(saved));
    }

    /** This method is finished. You do not need to change it. */
    @Override
    public byte[] save() {
        return state.save();
    }

    @Override
    public Envelope encrypt(byte[] plaintext, byte[] ad) {
        if (plaintext == null || ad == null) {
            throw new IllegalArgumentException("a plaintext or associated data is null");
        }
        if (state.sendingChain == null) {
            throw new IllegalStateException("the responder cannot encrypt before it has decrypted a message");
        }
        // TODO Derive a message key from the sending chain, advance the chain, and seal the plaintext as
        // Session specifies.
        throw new UnsupportedOperationException("Ratchet.encrypt");
    }

    @Override
    public byte[] decrypt(Envelope envelope, byte[] ad) throws BadMessage {
        if (envelope == null || ad == null) {
            throw new IllegalArgumentException("an envelope or associated data is null");
        }
        boolean hasKey = envelope.ratchetKey() != null && envelope.ratchetKey().length == Crypto.KEY_BYTES;
        if (!hasKey || envelope.previousCount() < 0 || envelope.number() < 0 || envelope.ciphertext() == null) {
            throw new BadMessage("this is no envelope");
        }
        // TODO Work on state.copy(): use a skipped key if there is one; otherwise take a DH step if the
        // ratchetKey is new, and store the keys of the messages that you skip. Keep the copy only if the
        // ciphertext opens.
        throw new UnsupportedOperationException("Ratchet.decrypt");
    }

    private static void requireKey(String what, byte[] key) {
        if (key == null || key.length != Crypto.KEY_BYTES) {
            throw new IllegalArgumentException(what + " has " + Crypto.KEY_BYTES + " bytes");
        }
    }
}
