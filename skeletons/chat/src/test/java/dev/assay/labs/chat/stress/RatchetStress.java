package dev.assay.labs.chat.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Crypto;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Envelope;
import dev.assay.labs.chat.Session;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.JdkCrypto;
import java.util.Arrays;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Two of your sessions, with a network that reorders, loses, replays and forges envelopes. */
@Part(id = Part.STRESS, title = "Stress")
final class RatchetStress {
    @Test
    @Check(
            id = "X3",
            title = "Envelopes are reordered, lost, replayed and forged, and sessions are saved and restored",
            schedules = 2)
    void conversation(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RatchetDriver driver = new RatchetDriver(solution, schedule.stream("keys"));
            for (int step = 0; step < 40; step++) {
                if (schedule.choose(8, "step", step) > 0) {
                    driver.step(schedule.stream("step", step));
                }
            }
            if (schedule.includes("audit")) {
                driver.audit(schedule.stream("audit"));
                new RatchetDriver(solution, schedule.stream("new keys")).auditLongChain(schedule.stream("long chain"));
            }
        });
    }

    @Test
    @Check(id = "X10", title = "Late envelopes open although thousands are missing from many chains")
    void backlog(ChatSolution solution, Schedules schedules) {
        schedules.forEach(
                schedule -> new RatchetDriver(solution, schedule.stream("keys")).backlog(schedule.stream("backlog")));
    }

    @Test
    @Check(id = "X4", title = "Sessions refuse invalid arguments")
    void misuse(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("keys");
            Crypto crypto = new JdkCrypto();
            Supplier<byte[]> keys = () -> RatchetDriver.bytes(random, Crypto.KEY_BYTES);
            byte[] key = keys.get();
            byte[] theirs = crypto.publicKey(key);
            for (byte[] wrong : Arrays.asList(null, new byte[random.nextInt(32)], new byte[33 + random.nextInt(32)])) {
                refused("An initiator with an invalid secret", () -> solution.initiator(crypto, wrong, theirs, keys));
                refused("An initiator with an invalid key", () -> solution.initiator(crypto, key, wrong, keys));
                refused("A responder with an invalid secret", () -> solution.responder(crypto, wrong, key, keys));
                refused("A responder with an invalid key", () -> solution.responder(crypto, key, wrong, keys));
            }
            refused("An initiator with a key of zeros", () -> solution.initiator(crypto, key, new byte[32], keys));
            refused("An initiator without crypto", () -> solution.initiator(null, key, theirs, keys));
            refused("An initiator without keys", () -> solution.initiator(crypto, key, theirs, null));
            refused("A responder without crypto", () -> solution.responder(null, key, key, keys));
            refused("A responder without keys", () -> solution.responder(crypto, key, key, null));
            refused("Restoring null", () -> solution.restored(crypto, null, keys));
            refused("Restoring three bytes", () -> solution.restored(crypto, new byte[3], keys));
            Session alice = solution.initiator(crypto, key, theirs, keys);
            Session bob = solution.responder(crypto, key, key, keys);
            refused("encrypt of null", () -> alice.encrypt(null, key));
            refused("encrypt without associated data", () -> alice.encrypt(key, null));
            refused("decrypt of null", () -> RatchetDriver.decrypt(bob, null, key));
            Envelope envelope = alice.encrypt(key, key);
            refused("decrypt without associated data", () -> RatchetDriver.decrypt(bob, envelope, null));
            Require.refused(
                    "encrypt of a responder that has opened nothing",
                    IllegalStateException.class,
                    () -> bob.encrypt(key, key));
        });
    }

    private static void refused(String call, Runnable action) {
        Require.refused(call, IllegalArgumentException.class, action);
    }
}
