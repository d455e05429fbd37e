package dev.assay.grader.input.intake;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The documents and pictures of an upload, which markers may need.
 *
 * @param upload the digest {@link IntakeReport#upload}, or for a design answer {@link IntakeReport#design}
 * @param files by their places in the upload
 * @param omitted the places of files and folders that may be part of them but are missing, each with the reason
 */
public record Documents(String upload, SortedMap<String, byte[]> files, SortedMap<String, String> omitted) {
    /** For all documents of one upload. */
    public static final int MAX_BYTES = 50 << 20;

    public static final int MAX_FILES = 100;

    private static final Pattern TEXT = Pattern.compile("(?is).*\\.(pdf|docx?|od[tsp]|rtf|txt|md|tex|pptx?|xlsx?)");
    private static final Pattern PICTURE = Pattern.compile("(?is).*\\.(png|jpe?g|gif|svg|webp|bmp|heic)");
    private static final Pattern PAGE = Pattern.compile("(?is).*\\.html?");

    /** What a student's project brings along, and the resources of the program and its tests. */
    private static final Pattern OF_PROJECT = Pattern.compile(
            "(?s)(.*/)?((\\.[^/]*|handouts/figures|docs/(how-to|reference)|src/[^/]+/resources)/.*|handouts/[^/]*\\.html)");

    /** Folders that are not worth mentioning. This list decides only about a message. */
    private static final Pattern OF_TOOL =
            Pattern.compile("(?is)(.*/)?(__macosx|node_modules|\\.(git|github|hg|svn|idea"
                    + "|vscode|settings|metadata|mvn|gradle|devcontainer|assay[^/]*))/");

    /** What editors and macOS put beside a document, under its name. */
    private static final Pattern COMPANION = Pattern.compile("(?s)(\\._|\\.#|~\\$).*");

    static Documents read(String digest, List<SubmittedFile> files, Inventory inventory) {
        SortedMap<String, byte[]> contents = inventory.contents(files, MAX_FILES, MAX_BYTES);
        SortedMap<String, String> omitted = new TreeMap<>();
        String limit =
                "it cannot be read, or exceeds the limit of %d MB and %d files".formatted(MAX_BYTES >> 20, MAX_FILES);
        files.stream()
                .filter(file -> !contents.containsKey(file.shown()))
                .forEach(file -> omitted.put(file.shown(), limit));
        inventory.unopenedFolders().stream()
                .filter(folder -> !OF_TOOL.matcher(folder.path()).matches())
                .forEach(folder -> omitted.put(folder.shown(), "Assay does not open hidden folders or build folders"));
        return new Documents(digest, contents, omitted);
    }

    /** Whether a file is a document or a picture, even if its name starts like that of an editor's backup. */
    static boolean isDocument(SubmittedFile file) {
        return Stream.of(TEXT, PICTURE, PAGE)
                        .anyMatch(kind -> kind.matcher(file.path()).matches())
                && !COMPANION.matcher(file.entry().name()).matches();
    }

    /**
     * Whether these are only Markdown files and pictures, and show none of the lab's classes. That is how a design answer
     * arrives from a platform without folders. A README alone is what remains of an empty project.
     */
    static boolean areLooseAnswer(List<SubmittedFile> files, LabClasses lab) {
        List<SubmittedFile> texts = files.stream()
                .filter(file ->
                        file.isArchive() || !PICTURE.matcher(file.path()).matches())
                .toList();
        return texts.stream().anyMatch(file -> !file.entry().name().equalsIgnoreCase("README.md"))
                && texts.stream().allMatch(file -> isMarkdownWithoutClass(file, lab));
    }

    private static boolean isMarkdownWithoutClass(SubmittedFile file, LabClasses lab) {
        return file.path().toLowerCase(Locale.ROOT).endsWith(".md")
                && file.content() instanceof SubmittedFile.Text text
                && lab.assigned().stream()
                        .map(LabClasses::simpleName)
                        .noneMatch(name -> LabClasses.hasDeclaration(text.text().text(), name));
    }

    /** These files, and those of an earlier upload that they do not replace. */
    public Documents over(Documents earlier) {
        SortedMap<String, byte[]> both = new TreeMap<>(earlier.files);
        both.putAll(files);
        SortedMap<String, String> missing = new TreeMap<>(earlier.omitted);
        missing.putAll(omitted);
        return new Documents(upload + earlier.upload, both, missing);
    }

    /** Whether both have the same files under the same names. */
    public boolean hasSameFiles(Documents other) {
        return files.keySet().equals(other.files.keySet())
                && files.keySet().stream().allMatch(place -> Arrays.equals(files.get(place), other.files.get(place)));
    }

    /** The files that a later upload lacks. A file that it has edited, moved or renamed is not among them. */
    public Documents lackingIn(Documents later) {
        SortedMap<String, byte[]> rest = new TreeMap<>(files);
        rest.keySet().removeAll(later.files.keySet());
        rest.values().removeIf(bytes -> later.files.values().stream().anyMatch(one -> Arrays.equals(one, bytes)));
        return new Documents(upload, rest, omitted);
    }

    /** Puts pictures last, so that they cannot crowd out a written answer. */
    static List<SubmittedFile> textsFirst(List<SubmittedFile> files) {
        return files.stream()
                .sorted(Comparator.comparing(
                        file -> PICTURE.matcher(file.path()).matches()))
                .toList();
    }

    /** Texts come first and web pages last, so that screenshots or Javadoc cannot crowd out a report. */
    static List<SubmittedFile> among(List<SubmittedFile> files) {
        return all(files)
                .filter(file -> file.entry().kind() == FileTree.Kind.FILE)
                .filter(file -> !OF_PROJECT.matcher(file.place()).matches())
                .sorted(Comparator.comparing((SubmittedFile file) ->
                                PAGE.matcher(file.path()).matches())
                        .thenComparing(file -> PICTURE.matcher(file.path()).matches())
                        .thenComparing(SubmittedFile::place))
                .toList();
    }

    /** Many documents are archives themselves, and so are libraries. */
    private static Stream<SubmittedFile> all(List<SubmittedFile> files) {
        return files.stream().flatMap(file -> {
            if (isDocument(file)) {
                return Stream.of(file);
            }
            return file.path().endsWith(".jar") ? Stream.empty() : all(file.inside());
        });
    }
}
