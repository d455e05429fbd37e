package dev.assay.labs.transactions;

import java.util.Map;

/**
 * Executes transactions, one at a time, for any client. A coordinator can crash or pause at any call, for any length of
 * time.
 *
 * <p><b>Clients.</b> A client begins its next transaction only after it has an answer to the previous one. While it has
 * no answer, it may give the same transaction to another coordinator, even though the first one is still running. It
 * may also disappear and never retry.
 *
 * <p><b>Safety.</b> Transactions are strictly serializable: each appears to take effect at one instant between its
 * first {@code execute} and its first answer. A transaction takes effect exactly once, however many coordinators
 * execute it. One that is never answered takes effect completely or not at all.
 *
 * <p><b>Progress.</b> A coordinator never gives up, and clients never see an abort. A coordinator that has crashed
 * or is paused delays others only briefly, so wait just a second or two for a lock before you do something about its
 * holder. A transaction whose keys no other transaction has used needs only the directory and the groups that own these
 * keys. Transactions on other keys do not delay it, even in the same shard.
 *
 * <p>Limits: These times apply while no call fails and no shard moves. Times per key count {@link Transaction#keys},
 * and assume calls of 10 ms. If every earlier transaction on its keys has been answered without faults, a transaction
 * takes at most 200 ms for each key, plus 200 ms. However many transactions compete, at least one running
 * {@code execute} ends every 60 s.
 *
 * <p>Conventions: Under the same conditions, each coordinator that has crashed or is paused delays a transaction by at
 * most 5 s for each key. After an outage has ended, a transaction that runs alone needs at most 5 s more for each key.
 * An answer has only the keys that the transaction reads.
 */
public interface Coordinator {
    /**
     * Executes a transaction: reads its keys, calls {@link Transaction#run}, and writes the result.
     *
     * <p>If the client has meanwhile got its answer from another coordinator, this method must still end. Whatever it
     * then returns or throws is ignored.
     *
     * @return the values that the transaction read, for all keys in {@link Transaction#reads}. These are the
     *     values before its own writes. A key that was never written has the value "".
     */
    Map<String, String> execute(Transaction transaction);
}
