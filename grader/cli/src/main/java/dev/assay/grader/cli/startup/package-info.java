/** Sets up the process, and builds the start-up caches. Internal: not part of the supported API. */
package dev.assay.grader.cli.startup;
