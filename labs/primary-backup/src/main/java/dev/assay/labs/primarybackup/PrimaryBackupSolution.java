package dev.assay.labs.primarybackup;

import dev.assay.kit.Entry;

/**
 * Creates your nodes. Node 0 is the view service, the servers have the next ids, and the clients have the remaining
 * ones. The tests run each of the three on its own against scripted peers, and then all three together.
 *
 * <p>Together they must complete every operation, and replace a crashed server if an idle one is left, within 10 s on a
 * working network. There are two exceptions, in which the service stops for good: a server of an unacknowledged view
 * crashes, or all servers of a view crash.
 *
 * <p>Limits: no node may send more than 5,000 messages within 100 ms.
 */
@Entry("primarybackup.Solution")
public interface PrimaryBackupSolution {
    /** A new view service, not started yet. */
    ViewServiceNode viewService();

    /** A new server, not started yet. */
    ServerNode server();

    /** A new client, not started yet. */
    ClientNode client();
}
