package dev.assay.grader.core.stub;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.Lab;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * What a lab says about the stubs of its skeleton: in its steps, or in two optional resources of its contract jar.
 *
 * @param methods the methods that students write, in the handout's order; if it is empty, any method can have a stub
 * @param starter the stubs that were found in the starter code of a JUnit lab, which can have any form
 */
public record SkeletonStubs(List<String> methods, Set<String> starter) {
    /** The resource that lists the stubs of a JUnit lab's starter code. */
    public static final String STARTER = "starter-stubs.txt";

    /** Replaces a TODO of an omitted step. It remains in an edited file when a later checkpoint assigns the step. */
    public static final String UNASSIGNED = "// Leave this as it is, unless your handout asks for it.";

    private static final String METHODS = "stubs.txt";
    private static final String UNSUPPORTED = "java/lang/UnsupportedOperationException";
    private static final String TODO = "// TODO";
    private static final Pattern EMPTY_BLOCK = Pattern.compile("\\{} *" + TODO);

    /** A submitted source, and which of its lines are in a block that has the skeleton's code. */
    private record Text(List<String> lines, IntPredicate unchanged) {}

    /** Reads what a lab says. */
    public static SkeletonStubs of(Lab lab) {
        Guidance guidance = lab.manifest().guidance();
        List<String> ofSteps = guidance.methodsOfFirstSteps(guidance.steps().size());
        if (!ofSteps.isEmpty() && lab.manifest().has(Capability.CONTRACT)) {
            return new SkeletonStubs(ofSteps, Set.of());
        }
        Map<String, byte[]> resources = TestJar.read(lab.contractJar()).resources();
        return new SkeletonStubs(
                ofSteps.isEmpty() ? lines(resources, METHODS) : ofSteps, Set.copyOf(lines(resources, STARTER)));
    }

    private static List<String> lines(Map<String, byte[]> resources, String name) {
        return new String(resources.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** The contents of {@link #STARTER}: the starter's placeholders that the solution replaces. Both are class files by binary name. */
    public static String listOf(Map<String, byte[]> starter, Map<String, byte[]> solution) {
        SortedSet<String> stubs = placeholders(starter);
        stubs.removeAll(placeholders(solution));
        return String.join("\n", stubs);
    }

    private static SortedSet<String> placeholders(Map<String, byte[]> classes) {
        SortedSet<String> found = new TreeSet<>();
        classes.forEach((name, bytes) -> methodsOf(bytes)
                .forEach(method -> Placeholder.of(method.code().orElseThrow())
                        .ifPresent(body -> found.add(entry(name, method, body)))));
        return found;
    }

    private static String entry(String className, MethodModel method, Placeholder body) {
        return className + "#" + method.methodName() + method.methodType() + " " + body.text();
    }

    private static Stream<MethodModel> methodsOf(byte[] classFile) {
        return ClassFile.of().parse(classFile).methods().stream()
                .filter(method -> method.code().isPresent() && !method.flags().has(AccessFlag.BRIDGE));
    }

    /** The stubs that are left in a submission: in the order of {@link #methods}, or else by file and line. */
    public List<Stub> leftIn(Compiled.Classes classes, List<SourceFile> sources, SkeletonCode skeleton) {
        Map<String, Text> texts = sources.stream()
                .collect(Collectors.toMap(
                        SourceFile::path,
                        file -> new Text(file.text().lines().toList(), line -> skeleton.isUnchanged(file, line)),
                        (first, _) -> first));
        List<Stub> stubs = new ArrayList<>();
        classes.bytes().forEach((name, bytes) -> {
            String file = classes.sources().getOrDefault(name, "");
            if (texts.containsKey(file) && !classes.isGiven(name)) {
                List<Stub> found = new ArrayList<>();
                Set<String> written = new HashSet<>();
                Set<Stub> unused = new HashSet<>();
                methodsOf(bytes).forEach(method -> {
                    List<Stub> own = stubsOf(name, method, file, texts.get(file));
                    found.addAll(own);
                    if (!own.isEmpty()
                            && method.flags().has(AccessFlag.PRIVATE)
                            && !isReferenced(method, file, classes)) {
                        unused.addAll(own);
                    }
                    if (own.isEmpty()
                            && methods.contains(
                                    Stub.name(name, method.methodName().stringValue()))
                            && wasStub(name, method)) {
                        written.add(method.methodName().stringValue());
                    }
                });
                found.forEach(stub -> stubs.add(new Stub(
                        name,
                        stub.methodName(),
                        file,
                        stub.line(),
                        stub.kind(),
                        written.contains(stub.methodName()),
                        unused.contains(stub))));
            }
        });
        stubs.sort(Comparator.comparingInt((Stub stub) -> methods.indexOf(stub.name()))
                .thenComparing(Stub::file)
                .thenComparingInt(Stub::line));
        return stubs;
    }

    /** Whether a class of the method's source file has a call of it, or a method reference to it. */
    private static boolean isReferenced(MethodModel method, String file, Compiled.Classes classes) {
        return classes.bytes().entrySet().stream()
                .filter(type -> file.equals(classes.sources().get(type.getKey())))
                .map(type -> ClassFile.of().parse(type.getValue()).constantPool())
                .flatMap(pool -> StreamSupport.stream(pool.spliterator(), false))
                .anyMatch(entry -> entry instanceof MemberRefEntry member
                        && member.name().equals(method.methodName())
                        && member.type().equals(method.methodType()));
    }

    /** Only starter code has a list of signatures. Elsewhere, private methods and chained overloads count as supplied. */
    private boolean wasStub(String className, MethodModel method) {
        if (!starter.isEmpty()) {
            return starter.stream()
                    .anyMatch(entry -> entry.startsWith(className + "#" + method.methodName() + method.methodType()));
        }
        return !method.flags().has(AccessFlag.PRIVATE)
                && method.parent().orElseThrow().methods().stream()
                        .filter(other -> other.methodName().equals(method.methodName())
                                && !other.methodType().equals(method.methodType())
                                && !other.flags().has(AccessFlag.BRIDGE))
                        .noneMatch(other -> calls(method, other) || calls(other, method));
    }

    private static boolean calls(MethodModel caller, MethodModel callee) {
        return caller.code().stream()
                .flatMap(CodeModel::elementStream)
                .anyMatch(element -> element instanceof InvokeInstruction call
                        && call.owner().equals(callee.parent().orElseThrow().thisClass())
                        && call.name().equals(callee.methodName())
                        && call.type().equals(callee.methodType()));
    }

    private List<Stub> stubsOf(String className, MethodModel method, String file, Text text) {
        String methodName = method.methodName().stringValue();
        String name = Stub.name(className, methodName);
        if (!methods.isEmpty() && !methods.contains(name)) {
            return List.of();
        }
        CodeModel code = method.code().orElseThrow();
        Optional<Placeholder> stub = Placeholder.of(code)
                .filter(body -> starter.contains(entry(className, method, body)) || isGenerated(body, name, text));
        if (stub.isPresent()) {
            Stub.Kind kind = stub.get() instanceof Placeholder.Throws ? Stub.Kind.THROWS : Stub.Kind.EMPTY_METHOD;
            return List.of(new Stub(className, methodName, file, stub.get().line(), kind));
        }
        return code.elementStream()
                .flatMap(element -> element instanceof LineNumber number ? Stream.of(number.line()) : Stream.empty())
                .distinct()
                .filter(line -> !methods.isEmpty() && isEmptyTodo(text, line))
                .map(line -> new Stub(className, methodName, file, line, Stub.Kind.EMPTY_BLOCK))
                .toList();
    }

    /**
     * Whether it is a stub as Assay's own skeletons have them. Their exceptions name the method that throws. A constant
     * may be the student's answer, so it must be the skeleton's. Removing the TODO declares even such a method finished.
     */
    private static boolean isGenerated(Placeholder body, String name, Text text) {
        return switch (body) {
            case Placeholder.Throws thrown ->
                thrown.exception().equals(UNSUPPORTED)
                        && (thrown.message().equals(name)
                                || thrown.message()
                                        .equals(name.substring(name.indexOf('.') + 1) + " is not implemented"));
            case Placeholder.Returns returns ->
                (line(text, returns.line()).contains(TODO) || followsTodo(text, returns.line()))
                        && (!returns.hasValue() || text.unchanged().test(returns.line()));
        };
    }

    /** Whether a line is an empty block with a TODO, or ends a block of the skeleton's whose TODO comes last. */
    private static boolean isEmptyTodo(Text text, int line) {
        return EMPTY_BLOCK.matcher(line(text, line)).find()
                || (line(text, line).equals("}")
                        && followsTodo(text, line)
                        && text.unchanged().test(line));
    }

    private static boolean followsTodo(Text text, int line) {
        for (int above = line - 1; line(text, above).startsWith("//"); above--) {
            if (line(text, above).startsWith(TODO)) {
                return true;
            }
        }
        return false;
    }

    private static String line(Text text, int number) {
        return number >= 1 && number <= text.lines().size()
                ? text.lines().get(number - 1).strip().replace(UNASSIGNED, TODO)
                : "";
    }
}
