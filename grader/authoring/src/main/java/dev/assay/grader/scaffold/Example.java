package dev.assay.grader.scaffold;

import java.util.List;
import java.util.Locale;

/** The small, complete labs that a new lab can start from. */
public enum Example {
    /** Nodes with message handlers, timers and a disk. */
    CLUSTER(
            "contract/Announcement.java",
            "contract/GossipContext.java",
            "contract/GossipNode.java",
            "testbed/GossipCluster.java",
            "hidden/Faults.java",
            "reference/Gossiper.java",
            "flawed/AnnouncesOnce.edit",
            "flawed/StartsFromZero.edit",
            "unusual/RandomPeriod.edit"),

    /** Instances of a service that share a database. */
    SERVICE(
            "contract/Wallet.java",
            "testbed/WalletSystem.java",
            "hidden/ExactlyOnce.java",
            "reference/StoredWallet.java",
            "flawed/CountsRetries.edit",
            "flawed/ReadsWithoutLock.edit",
            "unusual/Serializable.edit"),

    /** A plain class that the tests call directly. */
    LIBRARY(
            "contract/LogicalClock.java",
            "hidden/BeforeAndAfter.java",
            "reference/LamportClock.java",
            "flawed/BelievesTheSender.edit",
            "flawed/IgnoresTheSender.edit",
            "unusual/CountsInTens.edit");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> ownFiles;

    Example(String... ownFiles) {
        this.ownFiles = List.of(ownFiles);
    }

    /** The templates that only this example has, each as {@code ROLE/NAME}. */
    List<String> ownFiles() {
        return ownFiles;
    }

    /** The name on the command line, which is also the folder of the templates. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
