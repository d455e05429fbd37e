package dev.assay.grader.bytecode.admit;

import dev.assay.exam.protocol.ExaminationOrder;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the test methods that no other test can depend on. Each test gets fresh classes, which the JVM verifies and
 * JUnit searches again, so leaving these methods out saves time that grows with the square of their number. That is
 * sound only if no code can find a method by reflection, which a student's tests never can.
 */
public final class StandaloneTests {
    private static final String TEST = "Lorg/junit/jupiter/api/Test;";
    private static final Set<String> ANNOTATIONS = Set.of(
            TEST,
            "Lorg/junit/jupiter/api/DisplayName;",
            "Lorg/junit/jupiter/api/Tag;",
            "Lorg/junit/jupiter/api/Timeout;");

    /** What a class file contains if it can list the methods of a class, or call one by its name. */
    private static final Pattern FINDS_METHODS =
            Pattern.compile("java/lang/reflect/Method|findVirtual|findSpecial|java/beans/|org/junit/platform/");

    /** With fewer, trimming a lab's class costs about as much as it saves. */
    private static final int MIN_LAB_TESTS = 10;

    private StandaloneTests() {}

    /** The {@link ExaminationOrder#STANDALONE_TESTS} entries for these class files, which must be all of the tests'. */
    public static Map<String, byte[]> entries(Collection<byte[]> classFiles) {
        return entries(classFiles, 1);
    }

    /**
     * The same for a lab's own tests. They may use reflection, in which case there are no entries.
     *
     * @param program all other classes that run with the tests, apart from the JDK and Assay's test libraries
     */
    static Map<String, byte[]> ofLab(Collection<byte[]> tests, Collection<byte[]> program) {
        boolean findsMethods = Stream.concat(tests.stream(), program.stream())
                .anyMatch(bytes -> FINDS_METHODS
                        .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                        .find());
        return findsMethods ? Map.of() : entries(tests, MIN_LAB_TESTS);
    }

    private static Map<String, byte[]> entries(Collection<byte[]> classFiles, int minTests) {
        List<ClassModel> classes =
                classFiles.stream().map(ClassFile.of()::parse).toList();
        Map<String, Set<String>> usedNamesByOwner = new HashMap<>();
        Set<String> extended = new HashSet<>();
        for (ClassModel type : classes) {
            extended.add(superclass(type));
            type.interfaces().forEach(parent -> extended.add(parent.asInternalName()));
            for (PoolEntry constant : type.constantPool()) {
                if (constant instanceof MemberRefEntry member) {
                    usedNamesByOwner
                            .computeIfAbsent(member.owner().asInternalName(), _ -> new HashSet<>())
                            .add(member.name().stringValue());
                }
            }
        }
        Map<String, byte[]> entries = new TreeMap<>();
        for (ClassModel type : classes) {
            String name = type.thisClass().asInternalName();
            // With inheritance, a library could call a test method under the name of another type.
            if (extended.contains(name)
                    || !superclass(type).equals("java/lang/Object")
                    || !type.interfaces().isEmpty()) {
                continue;
            }
            Set<String> methods = new TreeSet<>();
            Set<String> others = new HashSet<>(usedNamesByOwner.getOrDefault(name, Set.of()));
            type.methods()
                    .forEach(method -> (isPlainTest(method) ? methods : others)
                            .add(method.methodName().stringValue()));
            methods.removeAll(others);
            if (methods.size() >= minTests) {
                entries.put(
                        ExaminationOrder.STANDALONE_TESTS + ClassNameForms.binary(name),
                        String.join("/", methods).getBytes(StandardCharsets.UTF_8));
            }
        }
        return entries;
    }

    private static String superclass(ClassModel type) {
        return type.superclass().orElseThrow().asInternalName();
    }

    private static boolean isPlainTest(MethodModel method) {
        Set<String> annotations = method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .map(annotation -> annotation.className().stringValue())
                .collect(Collectors.toSet());
        return annotations.contains(TEST) && ANNOTATIONS.containsAll(annotations);
    }
}
