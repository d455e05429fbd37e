package dev.assay.grader.importer.cases;

import dev.assay.grader.importer.files.FileTree;
import dev.assay.grader.importer.files.Notes;
import dev.assay.grader.importer.files.ProjectFiles;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.pack.JUnitBuild;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and reads the cases in a folder. A case is an expected output, with an optional input and arguments. */
public final class CaseFiles {
    private static final Pattern CASE_FILE = Pattern.compile("(?is)(.+)\\.(in|args|out|ans|expected)");
    private static final Pattern HIDDEN_FOLDER = Pattern.compile("(?is)(.*/)?(secret|hidden)/.*");
    private static final Pattern NOT_PORTABLE = Pattern.compile("[\\\\:*?\"<>|\\p{Cntrl}]");
    private static final Pattern ARGUMENT = Pattern.compile("(?:\"[^\"]*\"|[^\\s\"]++)++");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int PADDED_DIGITS = 20;

    private final Path folder;
    private final List<Case> cases = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** All files below the folder, by their paths from it. */
    private final SortedMap<String, Path> files = new TreeMap<>();

    /** The real paths of the cases' files, of their notes such as NAME.desc, and of all files in hidden folders. */
    private final Set<Path> owned = new HashSet<>();

    /**
     * One case. All paths start in the folder of the cases, and have slashes.
     *
     * @param name the path of its files without the extension
     * @param texts the contents of its files by path, with line feeds and without a byte order mark
     */
    record Case(
            String name, Optional<String> input, String expected, List<String> arguments, Map<String, String> texts) {
        /** Empty at the top. */
        String folder() {
            return name.substring(0, Math.max(0, name.lastIndexOf('/')));
        }

        String title() {
            return name.substring(name.lastIndexOf('/') + 1);
        }
    }

    /** Reads a folder. Throws {@link InvalidLab} if it has no cases, or lists the files that cannot be used. */
    public CaseFiles(Path folder) throws IOException {
        this.folder = folder;
        list();
        SortedMap<String, List<String>> byName =
                new TreeMap<>(Comparator.comparing(CaseFiles::padded).thenComparing(Comparator.naturalOrder()));
        for (String path : files.keySet()) {
            Matcher file = CASE_FILE.matcher(path);
            if (file.matches()) {
                byName.computeIfAbsent(file.group(1), _ -> new ArrayList<>()).add(path);
            }
        }
        if (byName.isEmpty()) {
            throw new InvalidLab(List.of(
                    "%s has no cases. Save each expected output as NAME.out, NAME.ans or NAME.expected, and its input as NAME.in."
                            .formatted(folder)));
        }
        requireSmall(byName.values().stream().flatMap(List::stream).toList());
        Map<String, String> byLowerCase = new HashMap<>();
        for (Map.Entry<String, List<String>> one : byName.entrySet()) {
            String path = one.getValue().getFirst();
            String twin = byLowerCase.putIfAbsent(one.getKey().toLowerCase(Locale.ROOT), path);
            if (twin != null) {
                problem(
                        path,
                        "differs from %s only in upper and lower case, which Windows and macOS ignore. Rename one case."
                                .formatted(twin));
            } else if (NOT_PORTABLE.matcher(path).find()) {
                problem(
                        path,
                        "has a name that Windows does not allow. Rename the case without any of \\ : * ? \" < > |");
            } else {
                add(one.getKey(), one.getValue());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidLab(List.of(Notes.lines(problems)));
        }
        for (Map.Entry<String, Path> file : files.entrySet()) {
            String path = file.getKey();
            boolean isOfCase =
                    byName.containsKey(path.replaceFirst("(?i)(\\.(in|args|out|ans|expected))?\\.[^./]*$", ""))
                            || CASE_FILE.matcher(path).matches();
            if (!path.endsWith(".java") && (isOfCase || isInHiddenFolder(path))) {
                owned.add(file.getValue().toRealPath());
            }
        }
    }

    /** The cases by name, where 2 comes before 10. */
    public List<Case> cases() {
        return List.copyOf(cases);
    }

    /** Keeps the files of the cases from becoming ordinary resources, which students could get. */
    public void removeFrom(ProjectFiles project) throws IOException {
        project.leaveOut(
                owned, cases.stream().flatMap(one -> globTargets(one).stream()).toList());
    }

    /** What the globs of {@code --hidden} and {@code --public} are matched against. */
    List<String> globTargets(Case one) {
        return Stream.concat(Stream.of(one.name()), one.texts().keySet().stream())
                .map(path -> folder.toString().replace('\\', '/') + "/" + path)
                .toList();
    }

    static boolean isInHiddenFolder(String path) {
        return HIDDEN_FOLDER.matcher(path).matches();
    }

    /** Follows links, with which contest packages share cases between folders. */
    private void list() throws IOException {
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
                boolean isOutput = at.endsWith("target") && Files.exists(at.resolveSibling("pom.xml"));
                return !at.equals(folder) && (isDotted(at) || isOutput || FileTree.isPack(at))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String path = folder.relativize(file)
                        .toString()
                        .replace(file.getFileSystem().getSeparator(), "/");
                if (attributes.isRegularFile() && Files.isReadable(file) && !isDotted(file)) {
                    files.put(path, file);
                } else if (!isDotted(file) && CASE_FILE.matcher(path).matches()) {
                    problem(path, "cannot be read. Check its permissions, or the target of the link.");
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                if (!(e instanceof FileSystemLoopException)) {
                    problems.add(file + " cannot be read. Check its permissions.");
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static boolean isDotted(Path path) {
        return path.getFileName().toString().startsWith(".");
    }

    private static String padded(String name) {
        return NUMBER.matcher(name)
                .replaceAll(digits ->
                        "0".repeat(Math.max(0, PADDED_DIGITS - digits.group().length())) + digits.group());
    }

    private void requireSmall(List<String> paths) {
        Map<String, Long> sizes = new HashMap<>();
        paths.forEach(path -> sizes.put(path, files.get(path).toFile().length()));
        long bytes = sizes.values().stream().mapToLong(size -> size).sum();
        if (bytes > JUnitBuild.MAX_RESOURCE_BYTES) {
            List<String> largest = paths.stream()
                    .sorted(Comparator.comparingLong(path -> -sizes.get(path)))
                    .map(path -> "%s (%d KB)".formatted(path, sizes.get(path) >> 10))
                    .toList();
            throw new InvalidLab(List.of(
                    "The cases in %s take %d KB, but a lab's files may take %d KB. Remove or shorten the largest: %s"
                            .formatted(folder, bytes >> 10, JUnitBuild.MAX_RESOURCE_BYTES >> 10, Notes.list(largest))));
        }
    }

    private void add(String name, List<String> paths) throws IOException {
        List<String> inputs = withExtension(paths, "in");
        List<String> arguments = withExtension(paths, "args");
        List<String> expected = withExtension(paths, "out|ans|expected");
        for (List<String> same : List.of(inputs, arguments, expected)) {
            if (same.size() > 1) {
                problem(same.getFirst(), "and %s are the same part of one case. Remove one.".formatted(same.get(1)));
                return;
            }
        }
        if (expected.isEmpty()) {
            problem(paths.getFirst(), "has no expected output. Add %s.out, or remove the file.".formatted(name));
            return;
        }
        Map<String, String> texts = new TreeMap<>();
        for (String path : paths) {
            texts.put(path, text(path));
        }
        cases.add(new Case(
                name,
                inputs.stream().findFirst(),
                expected.getFirst(),
                arguments.isEmpty() ? List.of() : arguments(arguments.getFirst(), texts.get(arguments.getFirst())),
                texts));
    }

    private static List<String> withExtension(List<String> paths, String extensions) {
        return paths.stream()
                .filter(path -> path.matches("(?is).*\\.(" + extensions + ")"))
                .toList();
    }

    private String text(String path) throws IOException {
        String remedy = "is not UTF-8 text. Save it as UTF-8 in an editor, or convert it with iconv.";
        try {
            String text = Files.readString(files.get(path), StandardCharsets.UTF_8);
            // UTF-16 without a byte order mark can be valid UTF-8.
            if (text.indexOf('\0') >= 0) {
                problem(path, remedy);
            }
            return text.substring(text.startsWith("\uFEFF") ? 1 : 0).replace("\r\n", "\n");
        } catch (CharacterCodingException e) {
            problem(path, remedy);
            return "";
        }
    }

    private List<String> arguments(String path, String text) {
        if (text.strip().lines().count() > 1) {
            problem(path, "has several lines. Write all arguments on one line.");
        } else if (text.chars().filter(c -> c == '"').count() % 2 != 0) {
            problem(path, "has a double quote that is not closed. Add the second one.");
        }
        return ARGUMENT.matcher(text)
                .results()
                .map(word -> word.group().replace("\"", ""))
                .toList();
    }

    private void problem(String path, String text) {
        problems.add(folder + folder.getFileSystem().getSeparator() + path + " " + text);
    }
}
