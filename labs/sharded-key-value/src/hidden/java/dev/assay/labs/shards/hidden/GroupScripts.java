package dev.assay.labs.shards.hidden;

import dev.assay.exam.Require;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupAnswer.Refused;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.GroupAnswers;
import dev.assay.labs.shards.testbed.ReplicatedGroup;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.simulator.FixedText;
import java.util.Map;

/** Operations for one new group, each with the answer that the contract prescribes. */
final class GroupScripts {
    private static final int SHARD = 4;
    private static final int NEIGHBOUR = 5;
    /** Its hash code is negative. */
    private static final String KEY = ShardKeys.in(SHARD, "humidity");
    private static final String SIBLING = ShardKeys.in(SHARD, "a=b, c:d");
    private static final String FOREIGN = ShardKeys.in(NEIGHBOUR, "k");
    private static final Versioned<String> BROUGHT = new Versioned<>(700, "x=1, y:2;\n");
    private static final Versioned<String> WRITTEN = new Versioned<>(701, "warm");
    private static final GroupAnswer UNWRITTEN = new Found(new Versioned<>(0, ""));

    private final ReplicatedGroup group;
    /** An operation without an effect whose answer shows the state of the shard. */
    private GroupOperation probe = new Get(KEY);

    private GroupAnswer probeAnswer = new NotHere();

    GroupScripts(ShardsSolution solution, int snapshotInterval) {
        group = new ReplicatedGroup(solution, snapshotInterval);
    }

    private void require(String what, GroupOperation operation, GroupAnswer expected) {
        GroupAnswer answer = group.apply(operation);
        if (GroupAnswers.isAccepted(operation, expected, answer, () -> probeAnswer.equals(group.apply(probe)))) {
            return;
        }
        Require.matches(
                "group",
                FixedText.of(
                        what,
                        " must be ",
                        FixedText.nameOf(expected.getClass()),
                        ". A group's apply() returned another kind of answer, or other contents."),
                what,
                expected,
                answer);
    }

    private void requireRefused(String what, GroupOperation... operations) {
        for (GroupOperation operation : operations) {
            require(what, operation, new Refused());
        }
    }

    private void requireNotServed(String what) {
        require(what, new Get(KEY), new NotHere());
        require(what, new Put(KEY, "lost", 0), new NotHere());
        require(what, new Put(KEY, "lost", WRITTEN.version()), new NotHere());
    }

    private void install(int shard, long number, Map<String, Versioned<String>> data) {
        require("The answer to an Install with a larger number than its shard has", new Install(shard, number, data),
                new Applied());
    }

    private void write(String key, String value, long version) {
        require("The answer to a Put over the key's version", new Put(key, value, version), new Applied());
        require("The answer to a Get after a Put", new Get(key), new Found(new Versioned<>(version + 1, value)));
    }

    private void installAndWrite(long number) {
        install(SHARD, number, Map.of(KEY, BROUGHT));
        require("The answer to a Get of a key that came with an Install", new Get(KEY), new Found(BROUGHT));
        write(KEY, WRITTEN.value(), BROUGHT.version());
        probe = new Get(KEY);
        probeAnswer = new Found(WRITTEN);
    }

    private void freeze(long number) {
        probe = new Freeze(SHARD, number);
        probeAnswer = new Frozen(Map.of(KEY, WRITTEN));
        require("The answer to a Freeze of a shard that is served with a smaller number", probe, probeAnswer);
    }

    private void delete(long number) {
        require("The answer to a Delete with the number of the Freeze", new Delete(SHARD, number), new Applied());
        probe = new Get(KEY);
        probeAnswer = new NotHere();
    }

    private static Install emptyInstall(long number) {
        return new Install(SHARD, number, Map.of());
    }

    void readsAndWrites() {
        requireNotServed("The answer to a Get or Put at a new group");
        install(SHARD, 1, Map.of());
        require("The answer to a Get in another shard than the installed one", new Get(FOREIGN), new NotHere());
        requireRefused("The answer to a Put over a version of a key that was never written", new Put(KEY, "no", 1));
        require("The answer to a Get of a key that was never written", new Get(KEY), UNWRITTEN);
        write(KEY, "one", 0);
        requireRefused("The answer to a Put over an older version", new Put(KEY, "no", 0), new Put(KEY, "one", 0));
        requireRefused("The answer to a Put over a newer version", new Put(KEY, "no", 2));
        write(KEY, "one", 1);
        write(SIBLING, "two", 0);
        write(KEY, "", 2);
        write(KEY, "four", 3);
    }

    void awayAndBack() {
        install(NEIGHBOUR, 9, Map.of(FOREIGN, BROUGHT));
        installAndWrite(2);
        require("The answer to a Get of a key that was never written", new Get(SIBLING), UNWRITTEN);
        freeze(4);
        requireNotServed("The answer to a Get or Put in a frozen shard");
        require("The answer to a Get while another shard is frozen", new Get(FOREIGN), new Found(BROUGHT));
        delete(4);
        requireNotServed("The answer to a Get or Put in a deleted shard");
        require("The answer to a Get after another shard was deleted", new Get(FOREIGN), new Found(BROUGHT));
        installAndWrite(5);
        freeze(6);
        install(SHARD, 7, Map.of(SIBLING, BROUGHT));
        require("The answer to a Get of a key that the latest Install did not bring", new Get(KEY), UNWRITTEN);
        install(SHARD, 8, Map.of());
        require("The answer to a Freeze of a shard without keys", new Freeze(SHARD, 9), new Frozen(Map.of()));
    }

    void repeatedAndLate() {
        requireRefused("The answer to a Freeze or Delete of a shard that the group never had",
                new Freeze(SHARD, 900), new Delete(SHARD, 900));
        installAndWrite(300);
        requireRefused("The answer to a repeated or older Install", emptyInstall(300), emptyInstall(200));
        requireRefused("The answer to a Freeze whose number is not larger than that of the served shard",
                new Freeze(SHARD, 200), new Freeze(SHARD, 300));
        requireRefused("The answer to a Delete of a shard that is served",
                new Delete(SHARD, 200), new Delete(SHARD, 300), new Delete(SHARD, 900));
        require("The answer to a Get after operations that were refused", new Get(KEY), new Found(WRITTEN));
        freeze(500);
        requireRefused("The answer to a late Install of a frozen shard", emptyInstall(400), emptyInstall(500));
        requireRefused("The answer to a Freeze or Delete of a shard that is frozen with another number",
                new Freeze(SHARD, 400), new Freeze(SHARD, 900), new Delete(SHARD, 400), new Delete(SHARD, 900));
        requireNotServed("The answer to a Get or Put in a frozen shard");
        require("The answer to a repeated Freeze", new Freeze(SHARD, 500), new Frozen(Map.of(KEY, WRITTEN)));
        delete(500);
        requireRefused("The answer to a Freeze or Delete of a deleted shard",
                new Freeze(SHARD, 500), new Freeze(SHARD, 900), new Delete(SHARD, 500));
        requireRefused("The answer to a late Install of a deleted shard", emptyInstall(300), emptyInstall(500));
        installAndWrite(501);
        requireRefused("The answer to a late Freeze or Delete of a shard that has come back",
                new Freeze(SHARD, 500), new Delete(SHARD, 500));
        freeze(502);
        installAndWrite((1L << 32) + 1);
        requireRefused("The answer to a Put over a version that is larger by 2^32",
                new Put(KEY, "no", WRITTEN.version() + (1L << 32)));
        freeze(Long.MAX_VALUE);
    }
}
