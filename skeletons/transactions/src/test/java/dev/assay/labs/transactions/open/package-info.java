/** The public tests of this lab. They are worth no points, and {@code assay check} runs them. */
package dev.assay.labs.transactions.open;
