/**
 * Records what a submission does in the lab's public tests, as a debugger would show it: calls, lines, field accesses,
 * and the answers of the lab. Start with {@link dev.assay.grader.questions.recording.Recorder}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.questions.recording;
