package dev.assay.grader.cli.support;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.core.Grader;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.sandbox.examine.Examiner;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** A command that works with labs, and therefore accepts {@code --labs}. */
public abstract class LabCommand extends AssayCommand {
    @Mixin
    private LabPacks packs;

    /** The installation with the lab packs that the user has named. Builds packs that are out of date. */
    protected final Installation program() {
        return programForGrading(Set.of());
    }

    /** The same for a command that has a compiler of its own, which saves starting a second one. */
    protected final Installation program(Compiler compiler) {
        return packs.on(installation.get(), compiler, terminal, Set.of());
    }

    /** Like {@link #program()}, but builds only these labs, or all if there are none. */
    protected final Installation programForGrading(Set<String> labIds) {
        try (Compiler compiler =
                processes.compiler(AotCaches.postponedIn(installation.get().cache(), terminal::say))) {
            return packs.on(installation.get(), compiler, terminal, labIds);
        }
    }

    /** A grader that delays no verdict to build start-up caches, unless the user asks for that or it expects many. */
    protected final Grader grader(Installation program, Consumer<String> announce) {
        AotCaches caches = BackgroundPreparation.isWanted()
                ? AotCaches.postponedIn(program.cache(), announce)
                : AotCaches.in(program.cache(), announce);
        return grader(program, caches, announce);
    }

    /** A grader with these start-up caches. */
    protected final Grader grader(Installation program, AotCaches caches, Consumer<String> announce) {
        return new Grader(
                program,
                caches,
                processes.compiler(caches),
                processes.examiner(Examiner.on(program, caches, announce)));
    }

    /** A grader for a class. Closing it prepares the caches that the next command will need. */
    protected final Grader graderForClass(Installation program, Consumer<String> announce) {
        Grader grader = grader(program, announce);
        var resources = grader.resources();
        resources.afterClose(lab -> BackgroundPreparation.afterCommand(
                program,
                processes.compilers(),
                lab,
                resources.lacksFastStarts(),
                BackgroundPreparation.NO_SUBMISSION,
                announce));
        return grader;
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
