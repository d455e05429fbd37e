package dev.assay.grader.core.studenttests;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.io.JavaLexer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ILine;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.instr.Instrumenter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Measures one program with JaCoCo. No other class uses JaCoCo, which only packages with coverage goals contain. */
final class JacocoCoverage {
    private static final String PROBES = "dev/assay/simulator/fuel/junit/CoverageProbes";

    private final Compiled.Classes program;

    /** The classes as they were before they got probes, by internal name. */
    private final Map<String, byte[]> instrumented = new TreeMap<>();

    private final Map<Long, ClassProbes> probesById = new HashMap<>();
    private int probeCount;

    /** The probes of all classes are numbered consecutively, so that a test's coverage is one set of bits. */
    private record ClassProbes(String name, int first, int count) {}

    JacocoCoverage(Compiled.Classes program) {
        this.program = program;
    }

    /** Adds probes to the program's classes, given by internal name, whose forbidden calls are traps by now. */
    Map<String, byte[]> instrument(Map<String, byte[]> classes) {
        ThrowingCalls calls = new ThrowingCalls(program.bytes().values());
        classes.forEach((name, bytes) -> instrumented.put(name, calls.marked(bytes)));
        Instrumenter instrumenter = new Instrumenter(this::loadProbes);
        Map<String, byte[]> probed = new TreeMap<>(instrumented);
        probed.replaceAll((name, bytes) -> {
            try {
                return instrumenter.instrument(bytes, name);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return probed;
    }

    /** Writes the code with which a class gets its array, and returns the stack size that it needs. */
    private int loadProbes(long classId, String name, int count, MethodVisitor code) {
        if (!probesById.containsKey(classId)) {
            probesById.put(classId, new ClassProbes(name, probeCount, count));
            probeCount += Math.max(1, count);
        }
        code.visitLdcInsn(probesById.get(classId).first());
        code.visitLdcInsn(count);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, PROBES, "ofClass", "(II)[Z", false);
        return 2;
    }

    /** The coverage of each class that has code, by tests that have reached these probes. */
    List<TestFindings.ClassCoverage> coverage(BitSet reached) {
        ExecutionDataStore executed = new ExecutionDataStore();
        probesById.values().forEach(probes -> {
            boolean[] hits = new boolean[probes.count()];
            for (int i = 0; i < hits.length; i++) {
                hits[i] = reached.get(probes.first() + i);
            }
            // JaCoCo finds a class's data by the checksum of the bytes that it analyzes.
            for (IClassCoverage type : analyze(new ExecutionDataStore(), instrumented.get(probes.name()))) {
                executed.put(new ExecutionData(type.getId(), probes.name(), hits));
            }
        });
        List<TestFindings.ClassCoverage> classes = new ArrayList<>();
        instrumented.forEach((internal, trapped) -> {
            String name = internal.replace('/', '.');
            // A trap removes the code behind it, which must still count as missed.
            for (IClassCoverage written :
                    analyze(new ExecutionDataStore(), program.bytes().get(name))) {
                List<TestFindings.Line> lines =
                        lines(written, analyze(executed, trapped).getFirst());
                if (!lines.isEmpty()) {
                    classes.add(new TestFindings.ClassCoverage(
                            name, program.sources().get(name), lines));
                }
            }
        });
        return classes;
    }

    private static List<TestFindings.Line> lines(IClassCoverage written, IClassCoverage run) {
        List<TestFindings.Line> lines = new ArrayList<>();
        for (int number = written.getFirstLine(); number <= written.getLastLine(); number++) {
            if (written.getLine(number).getInstructionCounter().getTotalCount() > 0) {
                ILine line = run.getLine(number);
                int branches = written.getLine(number).getBranchCounter().getTotalCount();
                lines.add(new TestFindings.Line(
                        number,
                        line.getInstructionCounter().getCoveredCount() > 0,
                        Math.min(branches, line.getBranchCounter().getCoveredCount()),
                        branches));
            }
        }
        return lines;
    }

    /** JaCoCo skips code with an annotation such as {@code Generated}. Only the course's files and Lombok may use that. */
    private byte[] unfiltered(byte[] classFile) {
        ClassNode type = ClassTrees.read(classFile);
        if (program.isGiven(type.name.replace('/', '.'))) {
            return classFile;
        }
        boolean keepsMarks = isMarkedOnlyByLombok(type);
        type.visibleAnnotations = null;
        type.invisibleAnnotations = keepsMarks ? lomboksMarks(type.invisibleAnnotations) : null;
        for (MethodNode method : type.methods) {
            method.visibleAnnotations = null;
            method.invisibleAnnotations = keepsMarks ? lomboksMarks(method.invisibleAnnotations) : null;
        }
        return ClassTrees.write(type);
    }

    /** Whether the class's source never names {@code Generated}, so that the student has set no such mark. */
    private boolean isMarkedOnlyByLombok(ClassNode type) {
        String path = program.sources().get(type.name.replace('/', '.'));
        return program.files().stream()
                .filter(file -> file.path().equals(path))
                .anyMatch(file -> JavaLexer.words(file.text())
                        .noneMatch(word -> word.replaceAll("\\p{javaIdentifierIgnorable}", "")
                                .equals("Generated")));
    }

    private static List<AnnotationNode> lomboksMarks(List<AnnotationNode> all) {
        return all == null
                ? null
                : all.stream()
                        .filter(one -> one.desc.equals("Llombok/Generated;"))
                        .toList();
    }

    /** The result is empty for a synthetic class. */
    private List<IClassCoverage> analyze(ExecutionDataStore executed, byte[] classFile) {
        List<IClassCoverage> found = new ArrayList<>();
        try {
            new Analyzer(executed, found::add).analyzeClass(unfiltered(classFile), "a class of the program");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }
}
