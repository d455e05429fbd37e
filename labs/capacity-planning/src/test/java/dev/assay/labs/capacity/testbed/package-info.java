/** The cases, the workloads that public tests use, and the checks that run a plan through the model. */
package dev.assay.labs.capacity.testbed;
