/** The public tests. */
package dev.assay.labs.capacity.open;
