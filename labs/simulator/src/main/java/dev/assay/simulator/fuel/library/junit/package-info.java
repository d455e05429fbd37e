/**
 * Metered substitutes that only JUnit labs use. They take precedence over those of the parent package, whose instruction
 * counts the budgets of labs with a contract depend on.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.simulator.fuel.library.junit;
