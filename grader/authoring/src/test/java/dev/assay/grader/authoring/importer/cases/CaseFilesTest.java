package dev.assay.grader.authoring.importer.cases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.authoring.importer.assemble.SourceRoles;
import dev.assay.grader.authoring.importer.assemble.UsedFiles;
import dev.assay.grader.authoring.importer.description.CaseOptions;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.PomRepository;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.authoring.importer.read.ImportOptions;
import dev.assay.grader.authoring.importer.read.ProjectReader;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CaseFilesTest {
    private static final String PROGRAM = "class Shop { public static void main(String[] args) { int x = 1; } }";

    @TempDir
    private Path root;

    @Test
    void casesAreFoundInNumericOrderWithTheirInputAndArguments() throws IOException {
        write("10.ans", "2.expected", "2.in", "more/a.b.OUT", "notes.txt", "._2.in");
        Files.writeString(root.resolve("2.args"), "-n \"two words\" \"\" x=\"a b\"\r\n");
        Files.writeString(root.resolve("2.in"), "\uFEFF1\r\n2");

        List<CaseFiles.Case> cases = read().cases();

        assertEquals(
                List.of("2", "10", "more/a.b"),
                cases.stream().map(CaseFiles.Case::name).toList());
        assertEquals(List.of("-n", "two words", "", "x=a b"), cases.getFirst().arguments());
        assertEquals("1\n2", cases.getFirst().texts().get("2.in"));
        assertEquals(Optional.empty(), cases.get(1).input());
    }

    @ParameterizedTest
    @CsvSource({
        "notes.txt, has no cases",
        "a.in b.out, a.in has no expected output. Add a.out",
        "a.args b.out, a.args has no expected output",
        "a.out a.ans, a.ans and a.out are the same part of one case",
        "a.in.txt a.out, Rename it to a.in",
        "input/a.in output/b.out, a.in has no expected output",
        "a.in A.out, only in upper and lower case"
    })
    void anIncompleteOrAmbiguousCaseIsRefused(String files, String message) throws IOException {
        write(files.split(" "));
        assertRefused(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE"})
    void anotherEncodingIsRefused(String encoding) throws IOException {
        Files.writeString(root.resolve("a.out"), "café\n", Charset.forName(encoding));
        assertRefused("a.out, line 1: is not UTF-8 text");
    }

    @Test
    void malformedArgumentsAndOversizedCasesAreRefused() throws IOException {
        write("a.out");
        Files.writeString(root.resolve("a.args"), "\"open");
        assertRefused("double quote that is not closed");
        Files.writeString(root.resolve("a.args"), "one\ntwo");
        assertRefused("has several lines");
        Files.write(root.resolve("a.in"), new byte[JUnitBuild.MAX_CASE_BYTES]);
        assertRefused("shorten the largest: a.in (65536 KB)");
    }

    @Test
    void hiddenCasesAmongTheResourcesStayHidden() throws IOException {
        String folder = "src/test/resources/io/";
        write(
                folder + "a.out",
                folder + "big.out",
                folder + "big.in.bak",
                folder + "secret/b.out",
                folder + "secret/how.txt");
        program("src/main/java/Shop.java", PROGRAM);

        JUnitSources lab = lab(folder, Optional.empty(), List.of("big"), EarlierImport.NONE);

        assertEquals(Set.of("cases/a.out"), lab.publicTests().resources().keySet());
        assertEquals(
                Set.of("cases/big.out", "cases/secret/b.out"),
                lab.hiddenTests().resources().keySet());
        assertFalse(lab.publicTests().sources().toString().contains("big"));
        assertTrue(lab.setup().project().allowsExit());
    }

    @Test
    void anUpdateKeepsCasesHiddenAndDoesNotPublishARenamedOne() throws IOException {
        write("io/big.out");
        program("Shop.java", PROGRAM);
        EarlierImport earlier = new EarlierImport(Map.of("cases/big.out", true), List.of(), Map.of());

        assertEquals(
                Map.of(),
                lab("io", Optional.empty(), List.of(), earlier).publicTests().resources());
        Files.move(root.resolve("io/big.out"), root.resolve("io/large.out"));
        InvalidLab refusal = assertThrows(InvalidLab.class, () -> lab("io", Optional.empty(), List.of(), earlier));
        assertTrue(refusal.getMessage().contains("would become public: large"), refusal.getMessage());
    }

    @Test
    void aContestsWrongSolutionIsNoStarterCode() throws IOException {
        write("data/sample/1.ans");
        program("submissions/accepted/Shop.java", PROGRAM);
        program("submissions/wrong_answer/Shop.java", PROGRAM.replace("x = 1", "x = 2"));

        JUnitSources lab =
                lab("data", Optional.of(root.resolve("submissions/accepted")), List.of(), EarlierImport.NONE);

        assertTrue(lab.starter().getFirst().text().contains("TODO"));
    }

    @Test
    void mainMethodsAreFoundInEveryForm() {
        assertEquals(List.of("App"), new JavaFile("App.java", "record P() {} void main() { f(); }").mainClasses());
        assertEquals(List.of("p.B", "p.D"), new JavaFile("p/A.java", """
                                package p;
                                class A { void main(int x) {} class N { void main() {} } }
                                class B { void f() { g(); } static void main(final String args[]) { f(); } }
                                class C {}
                                class D { void main() {} }
                                """).mainClasses());
    }

    @Test
    void inputAndOutputFoldersAreJoinedAndOtherFilesAreListed() throws IOException {
        write(
                "input/a.in",
                "output/a.out",
                "output/b.out",
                "secret/in/a.in",
                "secret/expected/a.out",
                "c.in.txt",
                "a.md");

        assertEquals(
                List.of("a input/a.in", "b -", "secret/a secret/in/a.in"),
                read().cases().stream()
                        .map(one -> one.name() + " " + one.input().orElse("-"))
                        .toList());
        assertEquals(List.of("c.in.txt", "a.md"), read().unused());
    }

    @Test
    void aContestPackageSetsComparisonsAndArguments() throws IOException {
        write("data/sample/1.ans", "data/sample/1.out", "data/invalid_input/1.in", "data/valid_output/1.ans");
        write("data/secret/g/1.ans", "data/secret/g/2.in", "data/secret/g/2.ans");
        program("problem.yaml", "type: [pass-fail]\nvalidator_flags: float_absolute_tolerance 1e-2 # rounded");
        program("data/secret/test_group.yaml", "output_validator_args: [case_sensitive]\nargs: [x]");
        program("data/secret/g/2.yaml", "args: [010, no, two words]");

        assertEquals(
                List.of(
                        "sample/1 [] new OutputComparison(\"tokens\", true).within(0.01, 0.0)",
                        "secret/g/1 [x] new OutputComparison(\"tokens\", false).within(0.01, 0.0)",
                        "secret/g/2 [010, no, two words] new OutputComparison(\"tokens\", false).within(0.01, 0.0)"),
                read().cases().stream()
                        .map(one -> one.name() + " " + one.arguments() + " "
                                + one.ofPackage().orElseThrow().source())
                        .toList());
        assertEquals(List.of("invalid_input/1.in", "sample/1.out", "valid_output/1.ans"), read().unused());
    }

    @ParameterizedTest
    @CsvSource({
        "problem.yaml, validation: custom, its own output validator",
        "problem.yaml, 'type: [pass-fail, interactive]', type: pass-fail interactive",
        "problem.yaml, type: scoring, type: scoring",
        "problem.yaml, problem_format_version: 2099-01, does not know",
        "problem.yaml, validator_flags: fuzzy, fuzzy is not a flag",
        "problem.yaml, validator_flags: float_tolerance, needs a number",
        "problem.yaml, validator_flags: float_tolerance 1 space_change_sensitive, cannot combine",
        "problem.yaml, name: [, Correct its YAML",
        "output_validator/check.py, pass, its own output validator",
        "include/java/Judge.java, class Judge {}, added to each submission",
        "data/secret/1.files/table.txt, 1, input files"
    })
    void aContestPackageThatCannotBeHonoredIsRefused(String file, String text, String message) throws IOException {
        write("data/secret/1.in", "data/secret/1.ans");
        program("problem.yaml", "");
        program(file, text);
        assertRefused(message);
    }

    @Test
    void aContestPackageBringsItsStatementAndReportsWhatIsNotUsed() throws IOException {
        write("data/secret/1.ans", "README.md", "statement/problem.de.md", "attachments/tool.py", "generators/a.py");
        program("problem.yaml", "name: Sum\nembargo_until: 2099-01-01\nconstants: {max: 9}");
        program("statement/problem.en.md", "Add {{max}} numbers.<!-- use a formula -->{{nextsample}}");
        ProjectDescription description = describe("", Optional.empty(), List.of());
        assertEquals(
                "Add 9 numbers.",
                new ProjectFiles(description).instructions().orElseThrow().text());
        assertEquals(
                List.of("embargo_until in problem.yaml", "the package's folder attachments"),
                description.all(Field.IGNORED));
    }

    private CaseFiles read() throws IOException {
        return new CaseFiles(describe("", Optional.empty(), List.of()));
    }

    private ProjectDescription describe(String folder, Optional<Path> solution, List<String> hidden)
            throws IOException {
        CaseOptions cases = new CaseOptions(
                root.resolve(folder), Optional.empty(), CaseOptions.Mode.DEFAULT, false, OptionalDouble.empty());
        return ProjectReader.read(
                new ImportOptions(
                        root,
                        solution,
                        Optional.empty(),
                        hidden,
                        List.of(),
                        List.of(),
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.of(cases),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false),
                PomRepository.NONE);
    }

    private JUnitSources lab(String folder, Optional<Path> solution, List<String> hidden, EarlierImport earlier)
            throws IOException {
        ProjectDescription description = describe(folder, solution, hidden);
        ProjectFiles project = new ProjectFiles(description);
        CaseFiles files = new CaseFiles(description);
        files.removeFrom(project);
        JUnitSources found =
                new SourceRoles(description, project, Surefire.ALL, earlier, Set.of(), Set.of(), new Notes()).sources();
        return new CaseTests(files, description, earlier, found.reference())
                .addTo(new UsedFiles(Map.of(), List.of())
                        .addTo(found, project, description, earlier, ImportRecord.NONE.data(), new Notes()));
    }

    private void assertRefused(String message) {
        String refusal = assertThrows(InvalidLab.class, this::read).getMessage();
        assertTrue(refusal.contains(message), refusal);
    }

    private void write(String... paths) throws IOException {
        for (String path : paths) {
            program(path, "1\n");
        }
    }

    private void program(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text, UTF_8);
    }
}
