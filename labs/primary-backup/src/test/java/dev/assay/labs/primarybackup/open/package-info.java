/** The public tests of the primary-backup lab. They are worth no points. */
package dev.assay.labs.primarybackup.open;
