package dev.assay.grader.intake;

import dev.assay.grader.intake.Project.Source;
import dev.assay.grader.io.JavaLexer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the graded sources with everything else that was submitted. It does not depend on how they were chosen. */
final class IntakeAudit {
    private static final int MAX_ITEMS = 10;
    private static final double MIN_SHARED_WORDS = 0.7;

    private static final int MAX_DOUBT_CHARS = 600;

    private final LabClasses lab;
    private final List<Source> taken;
    private final List<Source> others;
    private final Set<SubmittedFile> graded;
    private final Map<String, Source> byType = new HashMap<>();
    private final Set<String> doubts = new LinkedHashSet<>();
    private final Set<SubmittedFile> suspects = new LinkedHashSet<>();

    /** {@code seen} has every file that was examined, whether it is graded or not. */
    IntakeAudit(LabClasses lab, List<Source> taken, List<Source> seen) {
        this.lab = lab;
        this.taken = taken;
        graded = taken.stream().map(Source::file).collect(Collectors.toSet());
        others = seen.stream().filter(source -> !graded.contains(source.file())).toList();
        taken.forEach(source -> source.outline().qualifiedTypes().forEach(type -> byType.put(type, source)));
    }

    /** {@code unopened} has the archives and other files that could not be examined, each with the reason. */
    IntakeReport report(Map<SubmittedFile, String> unopened, List<Diagnostic> warnings) {
        others.forEach(this::checkCopy);
        List<String> unwritten = new ArrayList<>();
        List<Source> foreign = taken.stream()
                .filter(source -> source.outline().qualifiedTypes().stream().noneMatch(lab.all()::contains))
                .toList();
        List<Source> strays = Stream.concat(foreign.stream(), others.stream()).toList();
        for (String type : lab.assigned()) {
            Optional<Source> graded = Optional.ofNullable(byType.get(type));
            List<Source> holders = (graded.isEmpty() ? Stream.concat(taken.stream(), others.stream()) : strays.stream())
                    .filter(source -> graded.isEmpty() || !(isDerived(source) || isCopy(source, type)))
                    .filter(source -> mayHold(source, type))
                    .toList();
            if (holders.isEmpty() && graded.isEmpty()) {
                unwritten.add(type);
            } else if (!holders.isEmpty() && graded.stream().allMatch(lab::isSkeleton)) {
                holders.forEach(source -> doubtPlace(source, type));
            }
        }
        for (Source graded : taken) {
            graded.outline().qualifiedTypes().stream()
                    .filter(type -> LabClasses.simpleName(type).equals(graded.stem()))
                    .forEach(type -> (lab.assigned().contains(type) ? strays : others)
                            .stream()
                                    .filter(source -> !isCopy(source, type) && isOtherVersion(source, graded, type))
                                    .findFirst()
                                    .ifPresent(source -> doubtPlace(source, type)));
        }
        unopened.forEach((file, why) -> doubt(file, "%s was left out: %s".formatted(file.shown(), why)));
        // A graded file is stored anyway, except for its original encoding.
        suspects.removeAll(graded);
        taken.stream()
                .filter(source ->
                        source.content().filter(SourceText::mayBeGarbled).isPresent())
                .forEach(source ->
                        doubt(source.file(), source.file().shown() + " is not UTF-8, so its strings may be misread"));
        List<String> notes = new ArrayList<>();
        warnings.forEach(one -> notes.add((one.file() + " " + one.message()).strip()));
        List<String> rest = others.stream()
                .filter(source -> !source.file().isByproduct())
                .filter(source -> warnings.stream()
                        .noneMatch(one ->
                                List.of(source.path(), source.file().shown()).contains(one.file())))
                .map(source -> source.file().shown())
                .toList();
        if (!rest.isEmpty()) {
            notes.add("left out: " + String.join(", ", rest.subList(0, Math.min(rest.size(), MAX_ITEMS)))
                    + (rest.size() > MAX_ITEMS ? " and %d more".formatted(rest.size() - MAX_ITEMS) : ""));
        }
        return new IntakeReport(List.copyOf(doubts), unwritten, notes, contents(suspects), "", List.of(), taken.stream().allMatch(lab::isSkeleton));
    }

    private void checkCopy(Source copy) {
        // Notes that quote a class are not a copy of it, unless the file is named after the class.
        copy.outline().qualifiedTypes().stream()
                .filter(type -> byType.containsKey(type) && doubts.size() < MAX_ITEMS)
                .filter(type -> copy.outline().isWhole()
                        || SubmissionPaths.isSource(copy.path())
                        || copy.file().isNamedAfter(type))
                .map(byType::get)
                .filter(graded -> !copy.file().isByproduct() || lab.isSkeleton(graded))
                .filter(graded -> !copy.hasCode(graded.text()) && !lab.isSkeleton(copy))
                .findFirst()
                .ifPresent(graded -> doubt(
                        copy.file(),
                        "%s was left out, and differs from the graded %s"
                                .formatted(copy.file().shown(), graded.file().shown())));
    }

    /** A class file, a swap file or macOS's metadata shows only that its source existed. */
    private static boolean isDerived(Source source) {
        return source.path().endsWith(".class")
                || source.file().name().startsWith("._")
                || source.path().endsWith(".swp");
    }

    private static boolean isCopy(Source source, String type) {
        return source.outline().isWhole() && source.outline().qualifiedTypes().contains(type);
    }

    private void doubtPlace(Source source, String type) {
        String name = LabClasses.simpleName(type);
        String other = SubmissionPaths.shown(source.outline().packageName());
        boolean isMisplaced =
                source.outline().isWhole() && source.outline().types().contains(name) && !isCopy(source, type);
        doubt(
                source.file(),
                isMisplaced
                        ? "%s declares %s %s, but it must %s"
                                .formatted(
                                        source.file().shown(),
                                        name,
                                        other.isEmpty() ? "without a package" : "in package " + other,
                                        type.equals(name) ? "have no package" : "be " + type)
                        : "%s may be in %s, which %s"
                                .formatted(
                                        type,
                                        source.file().shown(),
                                        graded.contains(source.file())
                                                ? "does not declare that class"
                                                : "was left out"));
    }

    /** Whether a file may be another version of a graded class, and not another lab's class of the same name. */
    private boolean isOtherVersion(Source source, Source graded, String type) {
        if (source.file().isByproduct()) {
            return false;
        }
        if (!source.outline().isWhole()) {
            return source.file().isNamedAfter(type)
                    && !source.hasCode(graded.text())
                    && (source.file().name().toLowerCase(Locale.ROOT).contains(".java")
                            || LabClasses.hasDeclaration(source.text(), graded.stem()));
        }
        if (!source.outline().types().contains(graded.stem())) {
            return lab.assigned().contains(type) && mayHold(source, type) && resembles(source, graded);
        }
        return !source.isInItsPackageFolder() || (source.isOfLab() && resembles(source, graded));
    }

    private static boolean resembles(Source source, Source graded) {
        Set<String> words = JavaLexer.words(source.text()).collect(Collectors.toSet());
        return JavaLexer.words(graded.text())
                        .filter(word -> !word.equals(graded.stem()))
                        .distinct()
                        .mapToInt(word -> words.contains(word) ? 1 : 0)
                        .average()
                        .orElse(0)
                >= MIN_SHARED_WORDS;
    }

    private boolean mayHold(Source source, String type) {
        String name = LabClasses.simpleName(type);
        if (source.outline().isWhole()) {
            // A class such as MyCalc may be a renamed Calc, unless it uses Calc or another class uses it.
            return source.outline().types().contains(name)
                    || source.stem().equalsIgnoreCase(name)
                    || (!byType.containsKey(type) && LabClasses.hasDeclaration(source.text(), name))
                    || (source.outline().types().stream()
                                    .anyMatch(own -> source.outline().qualifiedTypes().stream()
                                                    .noneMatch(lab.all()::contains)
                                            && own.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT))
                                            && !own.contains("Test")
                                            && taken.stream()
                                                    .noneMatch(user -> !user.equals(source)
                                                            && user.text().contains(own)))
                            && JavaLexer.words(source.text()).noneMatch(name::equals));
        }
        return LabClasses.hasDeclaration(source.text(), name)
                || (source.file().isNamedAfter(type)
                        && (source.text().isBlank()
                                || source.text().contains("{")
                                || SubmissionPaths.isSource(source.path())));
    }

    private void doubt(SubmittedFile file, String text) {
        if (doubts.size() < MAX_ITEMS && suspects.add(file)) {
            doubts.add(PrintableText.line(text, MAX_DOUBT_CHARS));
        }
    }

    /** The contents of those files that fit within the limit, by place. */
    static SortedMap<String, byte[]> contents(Collection<SubmittedFile> files) {
        SortedMap<String, byte[]> kept = new TreeMap<>();
        int room = IntakeReport.MAX_KEPT_BYTES;
        for (SubmittedFile file : files) {
            Optional<byte[]> bytes = file.peek(room);
            bytes.ifPresent(some -> kept.put(file.shown(), some));
            room -= bytes.map(some -> some.length).orElse(0);
        }
        return kept;
    }
}
