package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.FieldSource;

/** The capacity questions of the built-in labs: which answers their tests accept, and their worked solutions. */
@ParameterizedClass
@FieldSource("dev.assay.grader.cli.DesignExerciseTest#LABS")
class EstimatesIT {
    private static final Path ROOT = Checkout.root();
    private static final Path HOME = Path.of(System.getProperty("assay.home"));
    private static final Pattern QUESTION =
            Pattern.compile("(?s)/\\*\\*((?:(?!\\*/).)*)\\*/\\s*(?:double|long) (\\w+)\\(");

    private final String lab;
    private final LabManifest manifest;
    /** Each question's Javadoc, by the name of its method. */
    private final Map<String, String> questions = new TreeMap<>();

    EstimatesIT(String lab) throws IOException {
        this.lab = lab;
        manifest = LabManifest.read(ROOT.resolve("labs/" + lab + "/lab.json"));
        QUESTION.matcher(Files.readString(source("labs/" + lab + "/src/main", "interface Estimates")))
                .results()
                .forEach(found -> questions.put(found.group(2), found.group(1)));
    }

    @Test
    void onlyTheQuestionsThatSayExactRejectARoundedAnswer(@TempDir Path classes) throws Exception {
        Path reference = source("solutions/" + lab + "/reference/src/main", "implements Estimates");
        Path pack = HOME.resolve("labs/" + lab);
        String[] arguments = {
            "-proc:none", "-cp", pack.resolve("contract.jar").toString(), "-d", classes.toString(), reference.toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        List<URL> path = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (String jar : List.of("contract.jar", "public.jar", "hidden.jar")) {
            path.add(pack.resolve(jar).toUri().toURL());
        }
        for (Path jar : ProjectFiles.in(HOME.resolve("box"))) {
            path.add(jar.toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            String name = reference.getFileName().toString().replace(".java", "");
            Object answers = create(loader.loadClass(reference.getParent().getFileName() + "." + name));
            assertEquals(
                    questions.keySet(),
                    Arrays.stream(answers.getClass().getInterfaces()[0].getMethods())
                            .map(Method::getName)
                            .collect(Collectors.toSet()));

            for (Map.Entry<String, String> question : questions.entrySet()) {
                String method = question.getKey();
                assertTrue(passes(loader, answers, method, value -> value), method);
                assertFalse(passes(loader, answers, method, value -> 2 * value), method + " accepts twice its value");
                boolean acceptsRounding = true;
                for (RoundingMode tie : List.of(RoundingMode.HALF_UP, RoundingMode.HALF_DOWN)) {
                    for (int digits : List.of(1, 2)) {
                        MathContext rounding = new MathContext(digits, tie);
                        acceptsRounding &= passes(loader, answers, method, value -> round(value, rounding));
                    }
                }
                assertEquals(question.getValue().contains("Exact."), !acceptsRounding, method + " is exact");
            }
        }
    }

    /** {@code Estimate} refuses a wrong value that it would accept, so the test above also checks these values. */
    @Test
    void everyQuestionListsItsTypicalWrongMethods() throws IOException {
        List<String> statements = List.of(Files.readString(source("labs/" + lab + "/src/hidden", "Estimate.of("))
                .split(";"));

        for (String method : questions.keySet()) {
            assertTrue(
                    statements.stream().anyMatch(one -> one.contains(".unlike(") && one.contains('"' + method + '"')),
                    method);
        }
    }

    @Test
    void everyQuestionHasOneWorkedSolutionWithAnAnswer() throws IOException {
        List<String> solved = new ArrayList<>();
        for (String section : sections()) {
            solved.add(section.replaceFirst("(?s)[^\n]*\\(`(\\w+)`\\)\n.*", "$1"));
            assertTrue(answer(section).isPresent(), section);
        }

        assertEquals(List.copyOf(questions.keySet()), solved.stream().sorted().toList());
    }

    @Test
    void noHintOrHandoutHasAWorkedSolution() throws IOException {
        String handout = Files.readString(ROOT.resolve("handouts/" + lab + ".md"));
        String everything =
                (handout + Files.readString(ROOT.resolve("labs/" + lab + "/lab.json"))).replaceAll("\\s+", " ");
        // Elsewhere in a lab, the same number can mean something else.
        String aboutEstimates = handout.replaceFirst("(?s).*\n## Step \\w+: Capacity estimates\n(.*?)\n## .*", "$1")
                + estimateTests().stream().map(LabManifest.Test::hint).collect(Collectors.joining(" "));

        for (String section : sections()) {
            String text = section.substring(section.indexOf('\n')).strip();
            for (String sentence : text.replaceAll("\\s+", " ").split("(?<=\\.) ", -1)) {
                assertFalse(everything.contains(sentence), sentence);
            }
            String answer = answer(section).orElseThrow();
            Pattern number = Pattern.compile("(?<![\\d,.])" + Pattern.quote(answer) + "(?![,.]?\\d| million)");
            assertFalse(answer.length() > 2 && number.matcher(aboutEstimates).find(), answer);
        }
    }

    private List<String> sections() throws IOException {
        return Stream.of(Files.readString(ROOT.resolve("solutions/" + lab + "/design/estimates.md"))
                        .split("\n## "))
                .skip(1)
                .toList();
    }

    private static Optional<String> answer(String section) {
        return Pattern.compile("\\*\\*([^*]+)\\*\\*")
                .matcher(section)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** The public and graded tests of the step with the estimates. */
    private List<LabManifest.Test> estimateTests() {
        List<String> examples = manifest.guidance().steps().stream()
                .filter(step -> step.parts().contains("Q"))
                .flatMap(step -> step.tests().stream())
                .toList();
        return manifest.tests().stream()
                .filter(test -> test.part().equals("Q") || examples.contains(test.id()))
                .toList();
    }

    /** Whether the lab's tests accept the reference's answers after those of one method have been changed. */
    private boolean passes(ClassLoader loader, Object answers, String changed, DoubleUnaryOperator change)
            throws ReflectiveOperationException {
        Object estimates = implement(answers.getClass().getInterfaces()[0], (_, method, arguments) -> {
            Number answer = (Number) method.invoke(answers, arguments);
            if (!method.getName().equals(changed)) {
                return answer;
            }
            double other = change.applyAsDouble(answer.doubleValue());
            return answer instanceof Long ? (Object) Math.round(other) : (Object) other;
        });
        for (LabManifest.Test test : estimateTests()) {
            Class<?> type = loader.loadClass(test.method().replaceFirst("#.*", ""));
            Method method = Arrays.stream(type.getDeclaredMethods())
                    .filter(one -> test.method().endsWith("#" + one.getName()))
                    .findFirst()
                    .orElseThrow();
            method.setAccessible(true);
            try {
                method.invoke(create(type), implement(method.getParameterTypes()[0], (_, _, _) -> estimates));
            } catch (InvocationTargetException thrown) {
                if (thrown.getCause().getClass().getName().equals("dev.assay.simulator.Violation")) {
                    return false;
                }
                throw thrown;
            }
        }
        return true;
    }

    private static double round(double value, MathContext rounding) {
        return new BigDecimal(value, new MathContext(12)).round(rounding).doubleValue();
    }

    private static Object implement(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static Object create(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    /** The source file in a folder of the checkout that contains this text. */
    private static Path source(String folder, String text) throws IOException {
        for (Path file : ProjectFiles.in(ROOT.resolve(folder))) {
            if (file.toString().endsWith(".java") && Files.readString(file).contains(text)) {
                return file;
            }
        }
        throw new AssertionError("no file in " + folder + " contains " + text);
    }
}
