package dev.assay.grader.course.workflow;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.io.UserPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps a class's submissions from running without the confinement of files and system calls, until staff consent. */
public final class UnconfinedRuns {
    /** Staff's home folder may be shared between Linux machines, of which only some lack the sandbox. */
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    /** The consent that staff give now. A lasting one is recorded for this user on this machine. */
    public enum Consent {
        NONE,
        ONCE,
        LASTING
    }

    private UnconfinedRuns() {}

    /**
     * Returns if submissions may run here, with a message if it has tried to record a lasting consent.
     *
     * @param whyUnconfined what the sandbox offers on this machine, if that is too little; otherwise empty
     * @throws Refusal if they may not
     */
    public static Optional<String> require(Optional<String> whyUnconfined, Consent consent) {
        if (whyUnconfined.isEmpty() || consent == Consent.ONCE || Files.exists(file())) {
            return Optional.empty();
        }
        if (consent == Consent.NONE) {
            throw new Refusal(
                    Refusal.Topic.SANDBOX,
                    ("no submission was run, because this machine cannot confine their access to files and system calls"
                                    + " (%s). Grade on Linux with Landlock and seccomp, or rely on the allow-list alone")
                            .formatted(whyUnconfined.get()));
        }
        Path file = file();
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(
                    file, "Assay may run submissions without a sandbox here. Delete this file to end that.\n");
            return Optional.of(
                    "submissions run without a sandbox on this machine from now on; to end that, delete " + file);
        } catch (IOException e) {
            return Optional.of("%s cannot be written (%s), so you must consent again next time".formatted(file, e));
        }
    }

    private static Path file() {
        Path settings = UserPath.ifValid(System.getenv().getOrDefault("XDG_CONFIG_HOME", ""))
                .filter(Path::isAbsolute)
                .orElseGet(() -> UserPath.of("~/.config"));
        try {
            String host = Files.isReadable(HOST_NAME)
                    ? "-" + Files.readString(HOST_NAME).strip()
                    : "";
            return settings.resolve("assay").resolve("allow-no-sandbox" + host.replaceAll("[^\\w.-]", "_"));
        } catch (IOException e) {
            throw new UserFacingException("%s cannot be read (%s)".formatted(HOST_NAME, e), e);
        }
    }
}
