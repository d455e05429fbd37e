package dev.assay.grader.weave;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads the timeout that JUnit 4 or 5 would apply to a test method. */
final class DeclaredTimeouts {
    static final ClassDesc TIMEOUTS = ClassDesc.ofInternalName(ThreadClasses.RUNTIME + "Timeouts");

    private DeclaredTimeouts() {}

    /** In nanoseconds; empty if the method has none or is not a test. The key is its name and descriptor. */
    static Optional<Long> of(ClassModel type, String key) {
        List<Annotation> own = type.methods().stream()
                .filter(method -> key.equals(method.methodName().stringValue() + method.methodType()))
                .flatMap(DeclaredTimeouts::annotations)
                .toList();
        if (own.stream().noneMatch(one -> one.className().stringValue().matches("Lorg/junit/.*Test;"))) {
            return Optional.empty();
        }
        return Stream.concat(own.stream(), annotations(type))
                .map(DeclaredTimeouts::nanos)
                .filter(nanos -> nanos > 0)
                .findFirst();
    }

    private static long nanos(Annotation annotation) {
        boolean isJUnit4 = annotation.className().equalsString("Lorg/junit/Test;");
        if (!isJUnit4 && !annotation.className().equalsString("Lorg/junit/jupiter/api/Timeout;")) {
            return 0;
        }
        TimeUnit unit = isJUnit4 ? TimeUnit.MILLISECONDS : TimeUnit.SECONDS;
        long amount = 0;
        for (AnnotationElement element : annotation.elements()) {
            if (element.value() instanceof AnnotationValue.OfLong number) {
                amount = number.longValue();
            } else if (element.name().equalsString("unit")
                    && element.value() instanceof AnnotationValue.OfEnum constant) {
                unit = TimeUnit.valueOf(constant.constantName().stringValue());
            }
        }
        return unit.toNanos(amount);
    }

    private static Stream<Annotation> annotations(AttributedElement element) {
        return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(all -> all.annotations().stream());
    }
}
