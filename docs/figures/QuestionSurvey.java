package dev.assay.grader.authoring.verify;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.format.QuestionFormat;
import dev.assay.grader.questions.marking.AnswerKey;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks eight questions about solutions of labs, and prints how many there were and what they cost. Run by {@code
 * questions} beside it. It stands in the package that knows how to read unusual solutions.
 */
final class QuestionSurvey {
    private static final int WANTED = 8;
    private static final List<AnswerKey.Sheet> KEY = new ArrayList<>();

    public static void main(String[] arguments) throws Exception {
        Installation program = Installation.fromSystemProperties();
        int sample = Integer.parseInt(arguments[0]);
        Path out = Files.createDirectories(Path.of(arguments[1]));
        List<String> named = List.of(arguments).subList(2, arguments.length);
        int asked = 0;
        int full = 0;
        for (String lab : named.isEmpty() ? program.labFolders().ids() : named) {
            AotCaches caches = AotCaches.in(program.cache(), System.err::println);
            try (Questioner questioner = new Questioner(program, program.labFolders().lab(lab), new Compiler(caches),
                    Examiner.on(program, caches, System.err::println))) {
                for (var solution : solutions(program.sources(lab).orElseThrow(), lab, sample).entrySet()) {
                    asked++;
                    full += ask(questioner, lab + "." + solution.getKey(), solution.getValue(), out) == WANTED ? 1 : 0;
                }
            }
        }
        write(out.resolve("keys").resolve(AnswerKey.FILE), new AnswerKey(KEY).json().getBytes(StandardCharsets.UTF_8));
        System.out.printf("%d of %d solutions got %d questions%n", full, asked, WANTED);
    }

    /** The reference, and so many unusual solutions, evenly spread over their names. */
    private static Map<String, SubmittedSources> solutions(Path checkout, String lab, int sample) throws Exception {
        Path folder = checkout.resolve("solutions").resolve(lab);
        SubmittedSources reference = new Intake().read(folder.resolve("reference").toString());
        List<String> problems = new ArrayList<>();
        List<Overlay> unusual = Overlay.all(folder, "solutions/" + lab, Overlay.Kind.UNUSUAL, reference, problems);
        problems.forEach(System.err::println);
        Map<String, SubmittedSources> solutions = new LinkedHashMap<>(Map.of("reference", reference));
        int size = Math.min(sample, unusual.size());
        for (int i = 0; i < size; i++) {
            Overlay one = unusual.get((2 * i + 1) * unusual.size() / (2 * size));
            solutions.put(one.name(), one.submission());
        }
        return solutions;
    }

    /** Prints a line, writes the sheet with its code and its key, and returns how many questions there are. */
    private static int ask(Questioner questioner, String name, SubmittedSources code, Path out) throws IOException {
        long start = System.nanoTime();
        long cpu = cpuMillis();
        try {
            QuestionSheet sheet = questioner.ask(code, "", "", WANTED);
            System.out.printf("%-56s %2d questions %5.1f s %5.1f s CPU  %s%n",
                    name, sheet.questions().size(), (System.nanoTime() - start) / 1e9, (cpuMillis() - cpu) / 1e3,
                    sheet.questions().stream()
                            .collect(Collectors.groupingBy(Question::kind, TreeMap::new, Collectors.counting())));
            write(out.resolve("keys").resolve(name + ".md"), QuestionFormat.MARKDOWN.key(sheet));
            write(out.resolve("sheets").resolve(name + ".md"), QuestionFormat.MARKDOWN.questions(sheet));
            write(out.resolve("code").resolve(name + ".md"), QuestionFormat.MARKDOWN.code(sheet));
            KEY.add(AnswerKey.Sheet.of(Student.of(name), List.of(), sheet));
            return sheet.questions().size();
        } catch (Questioner.NothingToAsk nothing) {
            System.out.printf("%-56s %s%n", name, nothing.getMessage());
            return 0;
        }
    }

    private static void write(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }

    /** Of this process, of its children that have ended, and of those that run. Linux; elsewhere 0. */
    private static long cpuMillis() throws IOException {
        Path stat = Path.of("/proc/self/stat");
        if (!Files.exists(stat)) {
            return 0;
        }
        // proc_pid_stat(5): after the name in brackets comes field 3; the times are fields 14 to 17, in 1/100 s.
        String[] fields = Files.readString(stat).replaceFirst(".*\\) ", "").split(" ");
        return 10 * Arrays.stream(fields, 14 - 3, 18 - 3).mapToLong(Long::parseLong).sum()
                + ProcessHandle.current().descendants()
                        .mapToLong(child -> child.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
                        .sum();
    }
}
