/**
 * The contract of the lab "Transactions across shards": atomic commit with coordinators that crash and shards that
 * move. Begin with {@link dev.assay.labs.transactions.TransactionsSolution}.
 */
package dev.assay.labs.transactions;
