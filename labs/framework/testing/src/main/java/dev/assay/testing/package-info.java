/** Time limits for Assay's own tests. Neither labs nor the program use this package. */
package dev.assay.testing;
