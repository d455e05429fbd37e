/** The hidden tests of the primary-backup lab. */
package dev.assay.labs.primarybackup.hidden;
