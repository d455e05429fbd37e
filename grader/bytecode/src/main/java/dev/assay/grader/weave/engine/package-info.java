/** Rewrites classes by applying a list of hooks, without knowing what the hooks do. Internal. */
package dev.assay.grader.weave.engine;
