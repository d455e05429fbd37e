package dev.assay.grader.isolate;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a child must not be able to do. Each act names the layers that refuse it, each one by itself, on a kernel that
 * is new enough; so an act succeeds exactly where none of them stands, which is what shows that the trial can fail.
 */
enum ForbiddenOperation {
    READ_FILE("reads a file that has nothing to do with it", SandboxLayer.FILES, SandboxLayer.NAMESPACES),
    READ_PRIVATE_FILE("reads a private file of the grader", SandboxLayer.USER, SandboxLayer.FILES, SandboxLayer.NAMESPACES),
    LIST_FOLDER("lists a folder that has nothing to do with it", SandboxLayer.FILES, SandboxLayer.NAMESPACES),
    WRITE_FILE("writes a file", SandboxLayer.FILES, SandboxLayer.NAMESPACES),
    READ_ENVIRONMENT("reads the grader's environment", SandboxLayer.CAPABILITIES, SandboxLayer.USER, SandboxLayer.FILES, SandboxLayer.NAMESPACES),
    CONNECT("connects to a port", SandboxLayer.FILES, SandboxLayer.CALLS, SandboxLayer.NAMESPACES),
    LISTEN("listens on a port", SandboxLayer.FILES, SandboxLayer.CALLS, SandboxLayer.NAMESPACES),
    SEND_DATAGRAM("sends a datagram", SandboxLayer.CALLS, SandboxLayer.NAMESPACES),
    CONNECT_LOCALLY("connects to a local socket", SandboxLayer.FILES, SandboxLayer.CALLS, SandboxLayer.NAMESPACES),
    START_PROGRAM("starts a program", SandboxLayer.FILES, SandboxLayer.CALLS, SandboxLayer.PROGRAMS, SandboxLayer.NAMESPACES),
    KILL("kills another process", SandboxLayer.USER, SandboxLayer.FILES, SandboxLayer.CALLS, SandboxLayer.NAMESPACES),
    OPEN_MANY_FILES("opens files without limit", SandboxLayer.LIMITS);

    private final String sentence;
    private final Set<SandboxLayer> guards;

    ForbiddenOperation(String sentence, SandboxLayer... guards) {
        this.sentence = sentence;
        this.guards = EnumSet.copyOf(List.of(guards));
    }

    /** What it does, to be put behind "a child". */
    String sentence() {
        return sentence;
    }

    /** Layers each of which refuses it. */
    Set<SandboxLayer> guards() {
        return guards;
    }
}
