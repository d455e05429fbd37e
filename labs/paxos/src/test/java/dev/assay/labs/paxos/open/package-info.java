/** The public tests of the lab. Students get the sources, and can run them in an IDE with breakpoints. */
package dev.assay.labs.paxos.open;
