/** Time limits for Assay's own tests. Internal: not part of the supported API. */
package dev.assay.testing;
