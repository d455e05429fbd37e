package dev.assay.exam;

import dev.assay.simulator.Violation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/** Describes a test by its annotations, and by the project's settings that {@code GraderDefaults} has loaded, if any. */
record ProjectTest(Method method) {
    static Optional<String> ofLab(String key) {
        return Optional.ofNullable(System.getProperty("assay.tests." + key));
    }

    Optional<String> setting(String key) {
        return ofLab(method.getDeclaringClass().getName() + "." + method.getName() + "." + key);
    }

    private Optional<Check> check() {
        return Optional.ofNullable(method.getAnnotation(Check.class));
    }

    Optional<String> id() {
        return check().map(Check::id).or(() -> setting("id"));
    }

    /** Whether the lab lists the test, which {@code testClass} declares or inherits. */
    boolean isSuppliedIn(Class<?> testClass) {
        return id().or(() -> ofLab(testClass.getName() + "." + method.getName() + ".id"))
                .isPresent();
    }

    Optional<String> name() {
        return check().map(Check::title).or(() -> setting("title")).flatMap(title -> id().map(id -> id + " " + title));
    }

    /** Sorts tests in the handout's order. Those that it does not list come last, with P2 before P10. */
    String sortKey() {
        List<String> order = List.of(ofLab("order").orElse("").split(" ", -1));
        return "%9d%20s"
                .formatted(id().filter(order::contains).map(order::indexOf).orElse(order.size()), id().orElse(""));
    }

    String command() {
        Part part = method.getDeclaringClass().getAnnotation(Part.class);
        boolean isStress = (part != null && part.id().equals(Part.STRESS))
                || setting("stress").isPresent();
        String launcher = ofLab("launcher").orElse("./assay");
        return (System.getProperty("os.name").startsWith("Windows") ? launcher.replace('/', '\\') + ".cmd" : launcher)
                + (isStress ? " stress" : " check")
                + id().map(id -> " --test " + id).orElse("");
    }

    /** The violation's own hint, or else the test's if it is for the violated rule, or else the rule's. */
    Optional<String> hint(Throwable thrown) {
        // The project of a repair exam gives none.
        if (ofLab("givesHints").equals(Optional.of("false"))) {
            return Optional.empty();
        }
        String rule = thrown instanceof Violation violation
                ? violation.rule()
                : thrown instanceof AssertionError ? "assertion" : "API";
        List<String> rules = check().map(check -> List.of(check.hintFor())).orElse(List.of());
        Optional<String> own =
                check().map(Check::hint).or(() -> setting("hint")).filter(hint -> !hint.isEmpty());
        return Optional.of(thrown instanceof Violation violation ? violation.hint() : "")
                .filter(hint -> !hint.isEmpty())
                .or(() -> own.filter(_ -> rules.contains(rule)))
                .or(() -> ofLab("hint." + rule))
                .or(() -> own.filter(_ -> rules.isEmpty()));
    }
}
