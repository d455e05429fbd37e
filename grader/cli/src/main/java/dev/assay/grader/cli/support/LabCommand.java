package dev.assay.grader.cli.support;

import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.JUnitRuntime;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.report.TerminalCard;
import picocli.CommandLine.Mixin;

/** A command that works with labs, and therefore accepts {@code --labs}. */
public abstract class LabCommand extends AssayCommand {
    @Mixin
    private LabPacks packs;

    /** The installation with the lab packs that the user has named. Builds packs that are out of date. */
    protected final Installation program() {
        try (Compiler compiler =
                new Compiler(AotCaches.postponedIn(installation.get().cache(), terminal::say))) {
            return program(compiler);
        }
    }

    /** The same for a command that has a compiler of its own, which saves starting a second one. */
    protected final Installation program(Compiler compiler) {
        return packs.on(installation.get(), compiler, terminal);
    }

    /** Tells an instructor who publishes a lab what grading it will need. */
    protected final Lab announced(Lab lab) {
        if (lab.manifest().has(Capability.PRIVATE_FOLDER)) {
            terminal.say(
                    "%s uses the standard runtime. %s".formatted(lab.manifest().id(), JUnitRuntime.NEEDS_SANDBOX));
        }
        return lab;
    }

    /** The terminal's style. The commands that it prints name the same packs as this one. */
    protected final TerminalCard.Style style() {
        return terminal.style().withPacks(spec.findOption("--labs").originalStringValues());
    }
}
