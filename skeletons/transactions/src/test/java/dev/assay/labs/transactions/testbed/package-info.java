/**
 * Groups, coordinators and clients in one simulated world, and the rules that every run must follow. Begin with
 * {@link dev.assay.labs.transactions.testbed.TransactionSystem}.
 */
package dev.assay.labs.transactions.testbed;
