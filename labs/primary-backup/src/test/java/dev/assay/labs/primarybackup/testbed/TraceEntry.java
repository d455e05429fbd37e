package dev.assay.labs.primarybackup.testbed;

import java.util.Map;

/** What traces show of a node besides its messages. */
public sealed interface TraceEntry {
    /** The newest view that the view service has sent, or that a client has received. */
    record KnownView(long view, String primary, String backup) implements TraceEntry {}

    /** The newest view that a server has received, and its role in it: {@code PRIMARY}, {@code BACKUP} or {@code IDLE}. */
    record ServerRole(long view, String role) implements TraceEntry {}

    /** A server's application executed an append. Reads change nothing, and would only make traces longer. */
    record Appended(String key, String text) implements TraceEntry {}

    /** A server replaced the state of its application. */
    record Restored(Map<String, String> values) implements TraceEntry {}

    /** A client completed its operation. */
    record Completed(String value) implements TraceEntry {}
}
