package dev.assay.labs.chat.stress;

import dev.assay.kit.port.BadMessage;
import dev.assay.kit.port.Crypto;
import dev.assay.simulator.service.JdkCrypto;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The usual cryptography. It remembers what was last sealed, and caches the expensive results of X25519. */
final class RecordingCrypto implements Crypto {
    private final Crypto real = new JdkCrypto();
    private final Map<String, byte[]> results = new HashMap<>();
    private final Map<String, byte[]> sources = new HashMap<>();
    private byte[] lastAd;
    private byte[] lastKey = new byte[0];

    /** The message key and the chain key of the latest {@link #seal}, as far as this object derived them. */
    List<byte[]> lastKeys() {
        return Stream.iterate(
                        lastKey,
                        key -> key != null,
                        key -> sources.get(HexFormat.of().formatHex(key)))
                .skip(1)
                .limit(2)
                .toList();
    }

    private byte[] derived(byte[] source, byte[] result) {
        sources.put(HexFormat.of().formatHex(result, 0, Math.min(result.length, KEY_BYTES)), source.clone());
        return result;
    }

    /** The associated data of the latest {@link #seal}. */
    Optional<byte[]> lastAd() {
        return Optional.ofNullable(lastAd);
    }

    @Override
    public byte[] publicKey(byte[] privateKey) {
        return results.computeIfAbsent(Arrays.toString(privateKey), key -> real.publicKey(privateKey))
                .clone();
    }

    @Override
    public byte[] dh(byte[] privateKey, byte[] publicKey) throws BadMessage {
        String key = Arrays.toString(privateKey) + Arrays.toString(publicKey);
        if (!results.containsKey(key)) {
            results.put(key, real.dh(privateKey, publicKey));
        }
        return results.get(key).clone();
    }

    @Override
    public byte[] hkdf(byte[] salt, byte[] ikm, String info, int length) {
        return derived(ikm, real.hkdf(salt, ikm, info, length));
    }

    @Override
    public byte[] hmac(byte[] key, byte[] data) {
        return derived(key, real.hmac(key, data));
    }

    @Override
    public byte[] seal(byte[] key, byte[] nonce, byte[] plaintext, byte[] ad) {
        byte[] ciphertext = real.seal(key, nonce, plaintext, ad);
        lastAd = ad.clone();
        lastKey = key.clone();
        return ciphertext;
    }

    @Override
    public byte[] open(byte[] key, byte[] nonce, byte[] ciphertext, byte[] ad) throws BadMessage {
        return real.open(key, nonce, ciphertext, ad);
    }
}
