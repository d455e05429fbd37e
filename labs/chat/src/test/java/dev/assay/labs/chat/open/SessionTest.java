package dev.assay.labs.chat.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.kit.port.BadMessage;
import dev.assay.kit.port.Crypto;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Envelope;
import dev.assay.labs.chat.Session;
import dev.assay.simulator.service.JdkCrypto;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Small examples of the rules in {@link Session}, in which Alice is the initiator and Bob the responder. */
@Part(id = "P", title = "Public tests")
final class SessionTest {
    private static final Crypto CRYPTO = new JdkCrypto();
    private static final byte[] AD = {4, 5};

    @Test
    @Check(
            id = "P25",
            title = "A new chain starts while a message of the previous one is missing",
            hint =
                    "Each DH step makes a new key pair, sets previousCount to the length of the old sending chain, and restarts both counters.",
            hintFor = "vector")
    void newChain(ChatSolution solution) {
        Session alice = solution.initiator(CRYPTO, key(1), CRYPTO.publicKey(key(2)), keys(10));
        Session bob = solution.responder(CRYPTO, key(1), key(2), keys(20));
        Envelope first = encrypt(alice, "first");
        Envelope late = encrypt(alice, "late");
        Require.equal("opens", "The result of decrypt for Alice's first message", "first", decrypt(bob, first));
        Require.equal("opens", "The result of decrypt for Bob's reply", "reply", decrypt(alice, encrypt(bob, "reply")));
        Envelope next = encrypt(alice, "next");
        Require.that(
                "vector",
                !Arrays.equals(first.ratchetKey(), next.ratchetKey()),
                "After Alice decrypted Bob's reply, encrypt must use a new ratchetKey, but used the old one.");
        Require.equal("vector", "The number of the first envelope of Alice's second chain", 0, next.number());
        Require.equal(
                "vector", "The previousCount of an envelope after a chain of two messages", 2, next.previousCount());
        Require.equal(
                "opens",
                "The result of decrypt for the first message of Alice's second chain",
                "next",
                decrypt(bob, next));
        Require.equal(
                "opens",
                "The result of decrypt for a message of Alice's first chain that arrives after her second chain began",
                "late",
                decrypt(bob, late));
    }

    @Test
    @Check(
            id = "P26",
            title = "A forgery and a replay are rejected",
            hint = "Decrypt with a copy of the state, and keep the copy only if the ciphertext opens.",
            hintFor = "unchanged")
    void attacks(ChatSolution solution) {
        Session alice = solution.initiator(CRYPTO, key(1), CRYPTO.publicKey(key(2)), keys(10));
        Session bob = solution.responder(CRYPTO, key(1), key(2), keys(20));
        Envelope first = encrypt(alice, "first");
        Envelope second = encrypt(alice, "second");
        Require.equal("opens", "The result of decrypt for Alice's first message", "first", decrypt(bob, first));
        byte[] damaged = second.ciphertext().clone();
        damaged[0]++;
        Envelope forgery = new Envelope(second.ratchetKey(), second.previousCount(), second.number(), damaged);
        Require.equal("refuses", "The result of decrypt for a changed ciphertext", "BadMessage", decrypt(bob, forgery));
        Require.equal(
                "unchanged",
                "The result of decrypt for the genuine message after its forgery",
                "second",
                decrypt(bob, second));
        Require.equal(
                "refuses",
                "The result of decrypt for a message that was decrypted before",
                "BadMessage",
                decrypt(bob, first));
    }

    @Test
    @Check(id = "P32", title = "MAX_SKIP messages may be missing, but no more")
    void skipLimit(ChatSolution solution) {
        Session alice = solution.initiator(CRYPTO, key(1), CRYPTO.publicKey(key(2)), keys(10));
        Session bob = solution.responder(CRYPTO, key(1), key(2), keys(20));
        List<Envelope> chain = Stream.generate(() -> encrypt(alice, "text"))
                .limit(2 * Session.MAX_SKIP + 2)
                .toList();
        Require.equal(
                "refuses",
                "The result of decrypt after MAX_SKIP + 1 missing messages",
                "BadMessage",
                decrypt(bob, chain.get(Session.MAX_SKIP + 1)));
        Require.equal(
                "opens",
                "The result of decrypt after MAX_SKIP missing messages",
                "text",
                decrypt(bob, chain.get(Session.MAX_SKIP)));
        Require.equal("opens", "The result of decrypt for Bob's reply", "reply", decrypt(alice, encrypt(bob, "reply")));
        Require.equal(
                "refuses",
                "The result of decrypt for a new chain, with MAX_SKIP + 1 messages missing at the end of the previous one,",
                "BadMessage",
                decrypt(bob, encrypt(alice, "next")));
    }

    private static Envelope encrypt(Session session, String text) {
        return session.encrypt(text.getBytes(StandardCharsets.UTF_8), AD.clone());
    }

    /** The plaintext, or "BadMessage" if the session throws that. */
    private static String decrypt(Session session, Envelope envelope) {
        try {
            return new String(session.decrypt(envelope, AD.clone()), StandardCharsets.UTF_8);
        } catch (BadMessage refused) {
            return "BadMessage";
        }
    }

    private static byte[] key(int number) {
        byte[] key = new byte[Crypto.KEY_BYTES];
        Arrays.fill(key, (byte) number);
        return key;
    }

    private static Supplier<byte[]> keys(int first) {
        int[] next = {first};
        return () -> key(next[0]++);
    }
}
