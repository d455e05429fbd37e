package dev.assay.grader.weave;

import java.lang.classfile.ClassHierarchyResolver.ClassHierarchyInfo;
import java.lang.constant.ClassDesc;
import java.util.Set;

/**
 * Whose class is whose, and by which name rewritten code knows it.
 *
 * @param own the classes that are rewritten in this role, besides the JDK's
 * @param isMeasured whether the lab has efficiency assertions
 */
record ClassOwnership(
        Hierarchy hierarchy, Relocation relocation, Substitutes substitutes, CodeOwner role, Set<String> own,
        boolean isMeasured) {
    /** What rewriting itself calls. */
    private static final String RUNTIME = "dev/assay/simulator/fuel/";
    /** Their methods' descriptors are whatever the caller has. */
    private static final Set<String> POLYMORPHIC =
            Set.of("java/lang/invoke/VarHandle", "java/lang/invoke/MethodHandle");

    ClassOwnership(Hierarchy hierarchy, Relocation relocation, Substitutes substitutes, CodeOwner role, Set<String> own) {
        this(hierarchy, relocation, substitutes, role, own, false);
    }

    /** Whether the code is rewritten as a submission is, which is true of the tests of a JUnit lab too. */
    boolean isStudent() {
        return role != CodeOwner.LIBRARY;
    }

    boolean isOfJUnitLab() {
        return role == CodeOwner.JUNIT_STUDENT || isTest();
    }

    boolean hasThreads() {
        return relocation.hasThreads();
    }

    boolean isTest() {
        return role == CodeOwner.JUNIT_TEST;
    }

    /** A class by the name that is written. */
    ClassDesc desc(String compiled) {
        String mapped = relocation.map(compiled);
        return mapped.startsWith("[") ? ClassDesc.ofDescriptor(mapped) : ClassDesc.ofInternalName(mapped);
    }

    /** A member's descriptor: that of the JDK's own classes, and of a lab's, is what it is. */
    String mappedDescriptor(String owner, String descriptor) {
        return isRewritten(owner) ? relocation.descriptor(descriptor) : descriptor;
    }

    ClassDesc mappedType(String owner, ClassDesc type) {
        return ClassDesc.ofDescriptor(mappedDescriptor(owner, type.descriptorString()));
    }

    /** A class of the JDK that rewritten code uses as it is. */
    boolean isPlainJdk(String owner) {
        return Hierarchy.isJdk(owner) && !relocation.moves(owner);
    }

    /** Whether a class is the lab's: neither the student's, nor the library's, nor what rewriting calls. */
    boolean isLab(String owner) {
        return !Hierarchy.isJdk(owner) && !isRewritten(owner) && !owner.startsWith(RUNTIME);
    }

    boolean isRewritten(String owner) {
        return relocation.moves(owner) || own.contains(owner) || owner.contains(Lambdas.SUFFIX)
                || POLYMORPHIC.contains(owner);
    }

    /** What stack maps need, by the names of the copies; null for a class that nobody knows. */
    ClassHierarchyInfo ancestry(ClassDesc desc) {
        String descriptor = desc.descriptorString();
        String original = Relocation.original(descriptor.substring(1, descriptor.length() - 1));
        Type type = hierarchy.type(original);
        if (type == null) {
            return null;
        }
        if (type.isInterface()) {
            return ClassHierarchyInfo.ofInterface();
        }
        if (type.parent() == null) {
            return ClassHierarchyInfo.ofClass(null);
        }
        // A class of the JDK that is used as it is, such as SecureRandom, extends the original and not the copy.
        return ClassHierarchyInfo.ofClass(
                Hierarchy.isJdk(descriptor.substring(1)) ? ClassDesc.ofInternalName(type.parent()) : desc(type.parent()));
    }
}
