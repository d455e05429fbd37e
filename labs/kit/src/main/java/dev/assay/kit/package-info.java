/**
 * The API that student code sees in every lab: how a node is written, what its context offers, and how a lab finds a
 * solution. Each type's Javadoc is its whole contract. This package must contain nothing that only tests use, and
 * depends only on the JDK.
 */
package dev.assay.kit;
