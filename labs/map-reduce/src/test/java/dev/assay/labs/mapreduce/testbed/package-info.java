/**
 * Workers on machines of their own, a coordinator, shared files, and the monitors that hold each call against the
 * contract. Begin with {@link dev.assay.labs.mapreduce.testbed.MapReduceSystem}.
 */
package dev.assay.labs.mapreduce.testbed;
