/** The public tests of the lab on a key/value service on Raft. They give no points. */
package dev.assay.labs.raftkv.open;
