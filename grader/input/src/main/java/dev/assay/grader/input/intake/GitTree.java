package dev.assay.grader.input.intake;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A folder of one revision of a git repository. */
final class GitTree implements FileTree {
    private static final String FOLDER = "40000";
    private static final String LINK = "120000";
    private static final String SUBMODULE = "160000";

    private final GitRepository repository;
    private final String id;
    private final IntakeLimits limits;
    private final UnpackBudget budget;
    private final Map<String, String> blobs = new HashMap<>();
    private final Set<String> missing = new HashSet<>();

    private record Child(String mode, String name, String id) {
        boolean isFolder() {
            return mode.equals(FOLDER) || mode.equals("0" + FOLDER);
        }
    }

    /** @param id of a tree object */
    GitTree(GitRepository repository, String id, IntakeLimits limits, UnpackBudget budget) {
        this.repository = repository;
        this.id = id;
        this.limits = limits;
        this.budget = budget;
    }

    /** The id of the tree that these folder names lead to; empty if there is no such folder. */
    static Optional<String> folder(GitRepository repository, String top, List<String> names)
            throws IOException, Rejected {
        Optional<String> tree = Optional.of(top);
        for (int i = 0; i < names.size() && tree.isPresent(); i++) {
            String name = SubmissionPaths.canonical(names.get(i));
            tree = children(repository, tree.get()).stream()
                    .filter(child -> child.isFolder() && SubmissionPaths.canonical(child.name()).equals(name))
                    .map(Child::id)
                    .findFirst();
        }
        return tree;
    }

    /** A tree object is a sequence of: mode, space, name, NUL, and the id in binary. */
    private static List<Child> children(GitRepository repository, String tree) throws IOException, Rejected {
        byte[] bytes = repository.read("tree", tree);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        List<Child> children = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            int space = text.indexOf(' ', at);
            int nul = text.indexOf(0, at);
            int end = nul + 1 + tree.length() / 2;
            if (space < 0 || nul < space || end > bytes.length) {
                throw GitRepository.damaged();
            }
            children.add(new Child(
                    text.substring(at, space),
                    new String(bytes, space + 1, nul - space - 1, StandardCharsets.UTF_8),
                    HexFormat.of().formatHex(bytes, nul + 1, end)));
            at = end;
        }
        return children;
    }

    @Override
    public List<Entry> entries() throws IOException, Rejected {
        record Folder(String id, String prefix, int depth) {}
        List<Entry> entries = new ArrayList<>();
        List<Folder> toVisit = new ArrayList<>(List.of(new Folder(id, "", 0)));
        while (!toVisit.isEmpty()) {
            Folder folder = toVisit.removeLast();
            for (Child child : children(repository, folder.id())) {
                String path = folder.prefix() + child.name();
                budget.list(path);
                if (!child.isFolder()) {
                    blobs.put(path, child.id());
                    entries.add(new Entry(path, kind(child.mode())));
                } else if (SubmissionPaths.skipsFolder(path) || folder.depth() >= limits.searchDepth()) {
                    entries.add(new Entry(path + "/", Kind.SKIPPED));
                } else {
                    toVisit.add(new Folder(child.id(), path + "/", folder.depth() + 1));
                }
            }
        }
        return entries;
    }

    private static Kind kind(String mode) {
        return switch (mode) {
            case LINK -> Kind.LINK;
            case SUBMODULE -> Kind.SUBMODULE;
            default -> Kind.FILE;
        };
    }

    @Override
    public String checksum(Entry entry) {
        return blobs.get(entry.path());
    }

    @Override
    public boolean copy(Entry entry, long maxBytes, OutputStream out) throws IOException, Rejected {
        try {
            return repository.copy("blob", blobs.get(entry.path()), maxBytes, out);
        } catch (Rejected e) {
            if (e.isMissingObject()) {
                missing.add(entry.path());
            }
            throw e;
        }
    }

    /** Whether a file could not be read, because the repository lacks its object or has a damaged one. */
    boolean lacks(SubmittedFile file) {
        return file.archive().isEmpty() && missing.contains(file.path());
    }
}
