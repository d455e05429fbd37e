/**
 * Tries programs that compute nothing on an imported lab, and keeps them from earning most of its points. Start with {@link
 * dev.assay.grader.authoring.importer.cheats.FooledTests}.
 *
 * <p>Two designs were rejected. If fooled tests simply need a test that rejects the trick, a student who fails that test
 * for another reason, such as a missing {@code hashCode}, loses them all. And the solution's {@code equals} cannot judge a
 * student's objects, whose fields differ.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.authoring.importer.cheats;
