/**
 * The contract of the lab "Key/value server": a store with versions, clients that retry when an answer is lost, a lock,
 * and commands that take effect once. Begin with {@link dev.assay.labs.keyvalue.KeyValueSolution}.
 */
package dev.assay.labs.keyvalue;
