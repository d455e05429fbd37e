/** Input and file utilities that all modules of the grader share: reading JSON, SHA-256, deleting folders. Internal. */
package dev.assay.grader.io;
