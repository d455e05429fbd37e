package dev.assay.labs.primarybackup;

import dev.assay.kit.Context;
import dev.assay.kit.Node;

/**
 * The view service, which decides which server is the primary and which is the backup. It never crashes. It learns of
 * servers from their pings.
 *
 * <p><b>Messages.</b> It answers every {@link Ping} and {@link GetView} with the current {@link View}, in the handler
 * that receives the message. It may send the current view at other times too, and sends no other kind of message.
 *
 * <p><b>Alive and dead.</b> A server that has pinged within the last 100 ms is alive. A server that has been silent for
 * 200 ms is dead. In between, you may treat it as either, but use one limit for all: of primary and backup, the one that
 * has been silent for longer is never the only one alive. A dead server that pings is alive again. Pings can be late or
 * duplicated, so a low view number does not mean that the server has restarted.
 *
 * <p><b>Acknowledgement.</b> A view is acknowledged once its primary has pinged with its number, and it stays
 * acknowledged. A view that is not acknowledged never changes, even if its servers are dead. View 0 needs no
 * acknowledgement.
 *
 * <p><b>Changes.</b> Each new view has the next number, and differs from the previous one in its primary or its backup.
 * An acknowledged view changes only for one of the following reasons, and must change within 100 ms of the reason.
 *
 * <ul>
 *   <li>The first server to ping becomes the primary of view 1, which has no backup.
 *   <li>If the primary is dead and the backup is alive, the backup becomes the primary. No other server ever does,
 *       because no other server has the data.
 *   <li>If the backup is dead and the primary is alive, the backup is dropped.
 *   <li>If there is no backup, a live idle server becomes the backup. This change is optional while the primary is dead.
 * </ul>
 *
 * <p>A change that promotes or drops the backup may fill its place with a live idle server in the same view. While
 * primary and backup are both dead, the view stays as it is.
 */
public interface ViewServiceNode extends Node<Record, Context<Record>> {
    /** The view service's node id. */
    int ID = 0;
}
