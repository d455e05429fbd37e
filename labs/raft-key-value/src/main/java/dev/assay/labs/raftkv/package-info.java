/**
 * The contract of the lab "Key/value service on Raft": a replica for any state machine, the commands of the store, and
 * a clerk's connection to a server. Raft itself is provided.
 */
package dev.assay.labs.raftkv;
