/** The hidden tests of the lab on a key/value service on Raft. */
package dev.assay.labs.raftkv.hidden;
