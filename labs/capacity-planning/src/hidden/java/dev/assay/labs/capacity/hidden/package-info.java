/** The graded tests. They make the same checks as the public tests, with other workloads. */
package dev.assay.labs.capacity.hidden;
