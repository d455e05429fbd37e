package dev.assay.grader.cli.course;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.workflow.UnconfinedRuns;
import dev.assay.grader.course.workflow.UnconfinedRuns.Consent;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option with which staff consent to {@link UnconfinedRuns}. */
final class SandboxConsent {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--allow-no-sandbox",
            description = "Run submissions even if the sandbox cannot confine files and system calls, as on macOS and"
                    + " Windows. A class command remembers this for you on this machine, and a worker does not."
                    + " --require-level and the standard runtime still need the sandbox.")
    private boolean isGiven;

    boolean isGiven() {
        return isGiven;
    }

    /**
     * Returns if submissions may run here, and records a new consent.
     *
     * @throws UserFacingException if they may not
     */
    void require(SandboxStatus sandbox, Consumer<String> say) {
        require(sandbox, 0, say);
    }

    /** The same where a sandbox below this level needs the consent too. */
    void require(SandboxStatus sandbox, int minLevel, Consumer<String> say) {
        Consent given = spec.userObject() instanceof WorkerCommand ? Consent.ONCE : Consent.LASTING;
        try {
            UnconfinedRuns.require(sandbox.whyUnconfined(minLevel), isGiven ? given : Consent.NONE)
                    .ifPresent(say);
        } catch (Refusal refusal) {
            String message = sandbox.whyUnconfined(0).isPresent()
                    ? refusal.getMessage()
                    : "the server needs sandbox level %d (%s). Fix what is missing, or use the lower level"
                            .formatted(minLevel, sandbox.whyUnconfined(minLevel).orElseThrow());
            throw new UserFacingException(Hints.added(refusal.topic(), message), refusal);
        }
    }
}
