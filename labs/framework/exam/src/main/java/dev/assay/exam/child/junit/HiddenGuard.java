package dev.assay.exam.child.junit;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.HiddenParts;
import dev.assay.simulator.fuel.junit.RunningTest;
import java.io.File;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fails a test with a forbidden call if submitted code reaches for its answers: for a guarded class or file of the
 * {@link HiddenParts}. {@link GuardCalls} makes the running code call the static methods before each such access.
 *
 * <p>An access belongs to the nearest caller that is either submitted code or a test. Libraries, the JDK and the course's
 * supplied classes act for that caller. So if a test calls a submission, which has Jackson create the test's class, the
 * submission is to blame. If the submission calls back into the test, which reads its own file, nobody is.
 *
 * <p>What a test passes to the submission is no secret during that test. A folder does not stand for its files, because
 * it may also hold the expected output.
 */
public final class HiddenGuard {
    private static final String USES_CLASS =
            "Your code used reflection, or had a library use it, to look into the tests. A submission may not do that.";
    private static final String OPENS_FILE =
            "Your code opened a file that only the tests may open. Use only the files that the assignment names.";

    /** Reading these runs no code of the student's, and cannot fail while another thread changes them. */
    private static final Pattern PLAIN_COLLECTION =
            Pattern.compile("java\\.util\\.((Arrays\\$)?ArrayList|ImmutableCollections\\$(List|Set)\\w+)");

    /** Enough for the {@code String[]} of a main method among the arguments of a reflective call. */
    private static final int MAX_NESTING = 2;

    /** That of the running test. It is static because rewritten code has to reach it. */
    private static volatile Optional<HiddenGuard> running = Optional.empty();

    final Set<String> classes;
    final Set<String> files;
    private final Set<String> testCode;
    private final Map<String, byte[]> entries;

    /** The guarded classes that the running test has given away. */
    private final Set<String> passed = ConcurrentHashMap.newKeySet();

    /** The guarded files that the running test has given away. */
    private final Set<String> passedFiles = ConcurrentHashMap.newKeySet();

    /** The names that it has given away, which release a file together with its folder. */
    private final Set<String> passedNames = ConcurrentHashMap.newKeySet();

    private final Set<String> paths;
    private final List<String> folderNames;
    private final List<String> fileNames;
    private final UnaryOperator<String> location;

    /** Guards the parts among an order's entries. The function gives a resource's path in this process. */
    HiddenGuard(Map<String, byte[]> entries, UnaryOperator<String> location) {
        this.entries = entries;
        this.classes = HiddenParts.GUARDED_CLASSES.in(entries);
        this.testCode = HiddenParts.TEST_CODE.in(entries);
        this.paths = HiddenParts.GUARDED_FILES.in(entries);
        this.files = paths.stream()
                .flatMap(path -> canonicalPath(location.apply(path)).stream())
                .collect(Collectors.toSet());
        this.fileNames = files.stream().map(path -> new File(path).getName()).toList();
        this.folderNames = files.stream()
                .map(path -> new File(path).getParentFile().getName())
                .flatMap(name -> Stream.of(name, name + "/"))
                .distinct()
                .toList();
        this.location = location;
    }

    /** Starts to watch a test, unless it is the student's own. */
    void begin(ExaminationOrder.Test test) {
        passed.clear();
        passedFiles.clear();
        passedNames.clear();
        running = test.isOwn() ? Optional.empty() : Optional.of(this);
    }

    static void end() {
        running = Optional.empty();
    }

    /** A test passes a value on: an object, a class, the name of a class, or an array of these. */
    public static void passes(Object value) {
        HiddenGuard guard = running.orElse(null);
        if (guard != null && value instanceof Object[] values) {
            // A long array is data, and no list of arguments.
            for (int i = 0; i < Math.min(values.length, Byte.MAX_VALUE); i++) {
                guard.release(values[i]);
            }
        } else if (guard != null) {
            guard.release(value);
        }
    }

    /** As {@link #passes}, for an argument that goes to the submission itself. It may also name files. */
    public static void gives(Object value) {
        passes(value);
        running.filter(guard -> !guard.files.isEmpty()).ifPresent(guard -> guard.releaseFiles(value, MAX_NESTING));
    }

    /** A constructor of the guarded class with this name starts. */
    public static void constructs(Object name) {
        running.filter(guard -> !guard.passed.contains(name)).ifPresent(guard -> guard.forbid(USES_CLASS));
    }

    /** Code is about to read a field by reflection. */
    public static void reads(Object member) {
        if (member instanceof Field field && Modifier.isStatic(field.getModifiers())) {
            String owner = field.getDeclaringClass().getName();
            running.filter(guard -> guard.classes.contains(owner) && !guard.passed.contains(owner))
                    .ifPresent(guard -> guard.forbid(USES_CLASS));
        }
    }

    /** Code is about to open a file, which is given by its name, or as a {@code File}, {@code Path} or {@code URL}. */
    public static void opens(Object file) {
        running.ifPresent(guard -> guard.forbidIf(file, guard::isGuarded));
    }

    /** Code is about to move a file or a folder, or to replace it with another. */
    public static void moves(Object file) {
        running.ifPresent(guard -> guard.forbidIf(
                file,
                moved -> guard.files.stream()
                        .filter(guard::isGuarded)
                        .anyMatch(guarded -> (guarded + File.separator).startsWith(moved + File.separator))));
    }

    /** The paths of the files that are guarded during the running test. */
    static List<String> guardedFiles() {
        return running.map(guard -> List.copyOf(guard.files)).orElse(List.of());
    }

    boolean isSubmitted(String name) {
        return entries.containsKey(name);
    }

    boolean isTestCode(String name) {
        int nested = name.indexOf('$');
        return !isSubmitted(name) && testCode.contains(nested < 0 ? name : name.substring(0, nested));
    }

    private void release(Object value) {
        if (value instanceof String name) {
            if (classes.contains(name)) {
                passed.add(name);
            }
        } else if (value != null) {
            for (Class<?> type = value instanceof Class<?> given ? given : value.getClass();
                    type != null && classes.contains(type.getName());
                    type = type.getSuperclass()) {
                passed.add(type.getName());
            }
        }
    }

    private void releaseFiles(Object value, int nesting) {
        switch (value) {
            case Object[] values
            when nesting > 0 ->
                Arrays.stream(values).limit(Byte.MAX_VALUE).forEach(one -> releaseFiles(one, nesting - 1));
            case Collection<?> values
            when PLAIN_COLLECTION.matcher(values.getClass().getName()).matches() && values.size() <= Byte.MAX_VALUE ->
                releaseFiles(values.toArray(), nesting);
            // Most strings are no paths, and resolving each would slow the test down.
            case String text
            when fileNames.stream().anyMatch(text::endsWith) -> {
                passedNames.add(text);
                canonicalPath(text).ifPresent(passedFiles::add);
                String resource = text.startsWith("/") ? text.substring(1) : text;
                paths.stream()
                        .filter(resource::equals)
                        .forEach(path -> canonicalPath(location.apply(path)).ifPresent(passedFiles::add));
            }
            case String text
            when folderNames.stream().anyMatch(text::endsWith) ->
                canonicalPath(text).ifPresent(passedFiles::add);
            case File _, Path _, URL _ -> canonicalPath(value).ifPresent(passedFiles::add);
            case URI uri
            when uri.getPath() != null -> canonicalPath(uri.getPath()).ifPresent(passedFiles::add);
            case null, default -> {}
        }
    }

    private boolean isGuarded(String file) {
        return files.contains(file) && !passedFiles.contains(file) && !wasPassedInParts(new File(file));
    }

    private boolean wasPassedInParts(File file) {
        return passedNames.contains(file.getName()) && passedFiles.contains(file.getParent());
    }

    private void forbidIf(Object file, Predicate<String> isGuarded) {
        if (!files.isEmpty() && canonicalPath(file).filter(isGuarded).isPresent()) {
            forbid(OPENS_FILE);
        }
    }

    private void forbid(String reason) {
        // A method reference has only a hidden frame. A guarded constructor is what is called, and no caller.
        Optional<String> caller = StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES)
                .walk(frames -> frames.filter(frame -> !classes.contains(frame.getClassName())
                                || !frame.getMethodName().equals("<init>"))
                        .map(StackFrame::getClassName)
                        .map(name -> name.contains("$$Lambda") ? name.substring(0, name.lastIndexOf("$$Lambda")) : name)
                        .filter(name -> !entries.containsKey(ExaminationOrder.SUPPLIED_CLASS + name))
                        .filter(name -> isSubmitted(name) || isTestCode(name))
                        .findFirst());
        if (caller.filter(this::isSubmitted).isPresent()) {
            throw RunningTest.forbidden(reason);
        }
    }

    /** Empty for anything that names no file, or a name that the JDK is about to refuse as well. */
    private static Optional<String> canonicalPath(Object file) {
        try {
            String name = switch (file) {
                case String text -> text;
                case File given -> given.getPath();
                case Path path -> path.toString();
                case URL url
                when url.getProtocol().matches("file|jar|resource") ->
                    URLDecoder.decode(
                            url.getPath().replaceAll("^file:|!/.*", "").replace("+", "%2B"), StandardCharsets.UTF_8);
                case null, default -> null;
            };
            return name == null ? Optional.empty() : Optional.of(new File(name).getCanonicalPath());
        } catch (IOException | IllegalArgumentException invalidName) {
            return Optional.empty();
        }
    }
}
