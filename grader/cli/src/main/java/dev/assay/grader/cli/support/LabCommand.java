package dev.assay.grader.cli.support;

import dev.assay.grader.lab.Installation;
import picocli.CommandLine.Mixin;

/** A command that works with labs, and therefore accepts {@code --labs}. */
public abstract class LabCommand extends AssayCommand {
    @Mixin
    private LabPacks packs;

    /** The installation with the lab packs that the user has named. Builds packs that are out of date. */
    protected final Installation program() {
        return packs.on(installation.get(), terminal);
    }
}
