/**
 * The contract of the lab on a key/value service on Raft: a replica for any state machine, the commands of the store,
 * and the way from a clerk to a server. Raft itself is given.
 */
package dev.assay.labs.raftkv;
