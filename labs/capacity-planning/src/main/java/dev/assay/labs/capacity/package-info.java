/**
 * The contract of the lab "capacity planning": the workloads that students are given, and the plans that they return.
 * Start with {@link dev.assay.labs.capacity.CapacitySolution}.
 */
package dev.assay.labs.capacity;
