package dev.assay.grader.input.intake;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the layout of one folder or archive which of its files may be graded. */
record FileRoles(
        List<String> projectFolders, List<String> packFolders, boolean isSrc, boolean hasLabSource, LabScope scope) {
    private static final Pattern MANIFEST = Pattern.compile("(|.*/)labs/[^/]+/lab\\.json");
    private static final Pattern DESIGN = Pattern.compile("(?is)(|.*?/)src/design(/.*)?");
    private static final Pattern NAMED_LIKE_DESIGN = Pattern.compile("(?is)(|.*/)src/design\\.[^/]+");
    private static final int MAX_FOLDERS = 20;

    enum Role {
        SOURCE,
        /** May be a misnamed source or an archive. */
        OTHER,
        /** Never graded, but may have some of the work. */
        SPARE,
        /** Belongs to a tool, a library or the instructor, or is part of a design answer. */
        FOREIGN
    }

    static FileRoles of(List<FileTree.Entry> entries, LabScope scope) {
        List<String> paths = entries.stream().map(FileTree.Entry::path).sorted().toList();
        // A pack's skeleton can be a student's work, as in a clone of Assay, unless the pack is inside another project.
        List<String> packs = paths.stream()
                .map(MANIFEST::matcher)
                .filter(Matcher::matches)
                .map(manifest -> manifest.group(1))
                .distinct()
                .limit(MAX_FOLDERS)
                .flatMap(pack -> paths.stream().anyMatch(path -> isSourceOutside(path, pack))
                        ? Stream.of(pack + "solutions/", pack + "labs/", pack + "skeletons/")
                        : Stream.of(pack + "solutions/"))
                .toList();
        Stream<String> projects = paths.stream()
                .map(SubmissionPaths::root)
                .filter(root -> !root.isEmpty() && packs.stream().noneMatch(root::startsWith))
                .map(root -> root.substring(0, root.length() - SubmissionPaths.SOURCE_ROOT.length()));
        boolean hasLabSource = scope.lab().all().stream()
                .map(type -> type.replace('.', '/') + ".java")
                .anyMatch(source -> paths.stream().anyMatch(path -> path.endsWith(source)));
        boolean isDesignAlone = paths.stream().anyMatch(path -> path.startsWith("design/"))
                && paths.stream().noneMatch(path -> path.contains(".java") || Archives.isNamedLikeOne(path));
        boolean isSrc = isDesignAlone || paths.stream().anyMatch(path -> path.startsWith("main/java/"));
        return new FileRoles(projects.distinct().limit(MAX_FOLDERS).toList(), packs, isSrc, hasLabSource, scope);
    }

    /** Whether a file is in {@code src/design}. The upload may be the folder {@code src} itself. */
    boolean isDesign(String path) {
        Matcher design = DESIGN.matcher(isSrc ? "src/" + path : path);
        return design.matches() && (SubmissionPaths.root(path).isEmpty() || projectFolders.contains(design.group(1)));
    }

    /** Whether a file takes the place of that folder, as {@code src/design.zip} or {@code src/design.pdf} does. */
    boolean isNamedLikeDesign(String path) {
        return !SubmissionPaths.isSource(path)
                && NAMED_LIKE_DESIGN.matcher(isSrc ? "src/" + path : path).matches();
    }

    private static boolean isSourceOutside(String path, String pack) {
        return SubmissionPaths.isSource(path) && !SubmissionPaths.isIgnored(path) && !path.startsWith(pack);
    }

    /** The role of an entry in an archive that has the role {@code outer}. */
    Role of(FileTree.Entry entry, Role outer) {
        String path = entry.path();
        boolean isSource = SubmissionPaths.isSource(path);
        boolean isNamed = scope.lab().all().stream().anyMatch(entry::isNamedAfter);
        boolean isLabClass =
                isNamed && scope.lab().all().contains(path.replace(".class", "").replace('/', '.'));
        boolean isOfLibrary = outer == Role.FOREIGN && !isLabClass && !(isSource && (isNamed || hasLabSource));
        boolean isAuxiliary =
                SubmissionPaths.root(path).isEmpty() && projectFolders.stream().anyMatch(path::startsWith);
        boolean looksLikeWork = Archives.isNamedLikeOne(path)
                || entry.name().toLowerCase(Locale.ROOT).contains(".java");
        boolean isHandout = isAuxiliary && !looksLikeWork && (path.endsWith(".md") || path.endsWith(".html"));
        boolean isOfTool = switch (entry.kind()) {
            case FILE -> path.endsWith(".class") && !isNamed;
            case BUILT -> path.endsWith(".class");
            case LINK, OTHER -> !looksLikeWork || entry.isByproduct();
            case SKIPPED, UNREADABLE, SUBMODULE ->
                SubmissionPaths.skippedFolderOf(path + "/").isPresent();
        };
        // Without src/main/java, src/design may be a package of the program, unless the lab allows only another one.
        boolean allowsPackage = scope.studentPackage().matches("|design(\\..*)?");
        boolean mayBePackage = allowsPackage && projectFolders.isEmpty() && !isSrc && path.contains(".java");
        boolean isDocument = isHandout || (isDesign(path) && !mayBePackage);
        if (isOfLibrary || isDocument || isOfTool || packFolders.stream().anyMatch(path::startsWith)) {
            return Role.FOREIGN;
        }
        boolean mayBeGraded = SubmissionPaths.isTest(path)
                ? isSource && scope.takesTests()
                : isNamed || looksLikeWork || !isAuxiliary;
        if (!mayBeGraded || outer == Role.SPARE || entry.kind() != FileTree.Kind.FILE || entry.isByproduct()) {
            return Role.SPARE;
        }
        return isSource ? Role.SOURCE : Role.OTHER;
    }
}
