package dev.assay.grader.authoring.importer.trial;

import dev.assay.grader.authoring.importer.assemble.LibraryAccess;
import dev.assay.grader.authoring.importer.assemble.ProjectLibraries.MainClassPath;
import dev.assay.grader.authoring.importer.cheats.Weakness;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds the lab that an update replaces, to find out what its pack does not record. */
public record EarlierTests(Installation program, Compiler compiler, Examiner examiner, Consumer<String> progress) {
    /**
     * A {@code max_score} counts once for each case, and only a run of the earlier tests shows how many they had.
     *
     * @param cases by method, the present number of cases, for the tests that no longer pass in the pack
     * @throws InvalidLab if the earlier tests do not compile
     */
    public List<ImportRecord.Declared> declared(Path pack, LabManifest lab, Map<String, Integer> cases, Path scratch)
            throws IOException {
        Candidate earlier = build(pack, lab, scratch.resolve("earlier"));
        Map<String, Integer> counts = new HashMap<>(cases);
        if (earlier.tests.hasGradedTests()) {
            TestProgress watcher = new TestProgress("the lab before this update", progress);
            earlier.run(program, compiler, examiner, new PlainResults(), true, List.of(), watcher)
                    .ifPresent(run -> counts.putAll(run.cases()));
        }
        return earlier.tests.declared(earlier.lab.manifest(), counts).stream()
                .map(source -> lab.test(source.id()).isPresent() ? source : underEditedName(source, lab, earlier))
                .toList();
    }

    /** What let a program that computes nothing earn too much in the earlier lab. The instructor has accepted that. */
    public Optional<Weakness> weakness(Path pack, LabManifest lab, Path scratch) throws IOException {
        Candidate earlier = build(pack, lab, scratch.resolve("fooled"));
        TestProgress watcher = new TestProgress("the lab before this update", progress);
        return earlier.secured(
                        earlier.lab.manifest(),
                        program,
                        compiler,
                        request -> examiner.examine(request, watcher),
                        new Notes())
                .weakness();
    }

    private Candidate build(Path pack, LabManifest lab, Path folder) throws IOException {
        return new Candidate(
                JUnitSources.read(pack, lab.id()),
                new LibraryAccess.Demand(lab.setup().runtime(), List.of(), _ -> true, _ -> false, MainClassPath.NONE),
                lab,
                Files.createDirectory(folder),
                program,
                compiler);
    }

    /** The instructor may have entered a test's new method in {@code lab.json}. Its title still connects the two. */
    private static ImportRecord.Declared underEditedName(
            ImportRecord.Declared source, LabManifest lab, Candidate earlier) {
        List<LabManifest.Test> renamed = lab.tests().stream()
                .filter(test -> earlier.lab.manifest().test(test.id()).isEmpty()
                        && test.title().equals(source.title()))
                .toList();
        String id = renamed.size() == 1 ? renamed.getFirst().id() : source.id();
        return new ImportRecord.Declared(id, source.method(), source.title(), source.weight(), source.cases());
    }
}
