/** The randomized tests that {@code assay stress} runs again and again. They are worth no points. */
package dev.assay.labs.ratelimiter.stress;
