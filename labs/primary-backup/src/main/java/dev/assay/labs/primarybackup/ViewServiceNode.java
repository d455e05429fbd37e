package dev.assay.labs.primarybackup;

import dev.assay.kit.Context;
import dev.assay.kit.Node;

/**
 * The view service, which decides which server is the primary and which is the backup. It never crashes. It learns of
 * servers from their pings.
 *
 * <p><b>Messages.</b> It answers every {@link Ping} and {@link GetView} with the current {@link View}. It may send
 * the current view at other times too, and sends no other kind of message.
 *
 * <p><b>Alive and dead.</b> A server is dead once it has not pinged for a timeout, which is the same for all servers. A
 * dead server that pings is alive again. Pings can be late or duplicated, so a low view number does not mean that the
 * server has restarted.
 *
 * <p><b>Acknowledgement.</b> A view is acknowledged once its primary has pinged with its number, and it stays
 * acknowledged. A view that is not acknowledged never changes, even if its servers are dead. View 0 needs no
 * acknowledgement.
 *
 * <p><b>Changes.</b> Each new view has a higher number, and differs from the previous one in its primary or its backup.
 * An acknowledged view changes for each of the following reasons, and for no other.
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
 *
 * <p>Conventions: the timeout is between 100 and 200 ms, and a view changes within 100 ms of the reason. View numbers are
 * consecutive. A message is answered in the handler that receives it. Only a ping counts as a sign of life.
 */
public interface ViewServiceNode extends Node<Record, Context<Record>> {
    /** The view service's node id. */
    int ID = 0;
}
