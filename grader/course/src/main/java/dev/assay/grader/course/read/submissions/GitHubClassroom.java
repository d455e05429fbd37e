package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.io.UnpackedNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * GitHub Classroom names repositories {@code raft-election-annab}, the assignment and the student's account, and its
 * command line clones them into a folder {@code raft-election-submissions}. Classroom 50 puts the classroom
 * in front: {@code cs1-raft-election-annab}.
 */
final class GitHubClassroom implements Platform {
    private static final String CLONES = "-submissions";

    private final DownloadOptions options;

    GitHubClassroom(DownloadOptions options) {
        this.options = options;
    }

    @Override
    public void read(DownloadFolder folder) {
        List<Path> clones = folder.rest().stream().filter(entry -> Files.exists(entry.resolve(".git"))).toList();
        if (clones.isEmpty()) {
            return;
        }
        List<String> names = clones.stream().map(UnpackedNames::of).toList();
        String common = commonPrefix(names);
        // An earlier run may have guessed without the class list.
        Optional<String> earlier = options.earlierPrefix()
                .filter(prefix -> !names.stream().allMatch(name -> name.startsWith(prefix) && !name.equals(prefix))
                        || listed(names, prefix) >= listed(names, common));
        for (Path clone : clones) {
            String name = UnpackedNames.of(clone);
            String prefix = statedPrefix(folder.path(), name, earlier).orElseGet(() -> {
                explain(common, name, folder.remarks());
                return common;
            });
            String key = Identifier.github(name.substring(prefix.length()));
            // The repository's name joins the accounts if another run cuts it differently.
            folder.note(new Fact(key, Fact.Kind.ALIAS, Identifier.file(options.labId(), name)));
            folder.noteRepositoryPrefix(prefix);
            folder.take(clone, new DownloadFile(Student.of(key), clone, name, Optional.empty(), 0));
        }
    }

    /** A prefix that does not depend on the other repositories in the folder. */
    private Optional<String> statedPrefix(Path folder, String name, Optional<String> earlier) {
        String parent = UnpackedNames.of(folder.toAbsolutePath().normalize());
        String lab = options.labId() + "-";
        int labAt = options.labId().isEmpty() ? -1 : name.indexOf(lab);
        return Stream.of(
                        options.repositoryPrefix().map(prefix -> prefix + "-"),
                        options.repositoryPrefix(),
                        Optional.of(parent)
                                .filter(one -> one.endsWith(CLONES))
                                .map(one -> one.substring(0, one.length() - CLONES.length() + 1)),
                        earlier,
                        Optional.of(labAt).filter(at -> at >= 0).map(at -> name.substring(0, at) + lab))
                .flatMap(Optional::stream)
                .filter(prefix -> name.startsWith(prefix) && name.length() > prefix.length())
                .findFirst();
    }

    /** What all names begin with, up to a hyphen: the cut that leaves most accounts of the class list, or the last. */
    private String commonPrefix(List<String> names) {
        String first = names.getFirst();
        String best = "";
        long maxListed = listed(names, "");
        for (int at = first.indexOf('-'); at >= 0; at = first.indexOf('-', at + 1)) {
            String prefix = first.substring(0, at + 1);
            if (names.stream().allMatch(name -> name.startsWith(prefix) && name.length() > prefix.length())) {
                long listed = listed(names, prefix);
                if (listed > maxListed || (maxListed == 0 && names.size() > 1)) {
                    best = prefix;
                    maxListed = listed;
                }
            }
        }
        return best;
    }

    private long listed(List<String> names, String prefix) {
        return names.stream()
                .map(name -> Identifier.parse(Identifier.github(name.substring(prefix.length()))))
                .filter(account -> options.known().with(account).stream().anyMatch(Person::isListed))
                .count();
    }

    private static void explain(String prefix, String name, Remarks remarks) {
        if (!prefix.isEmpty()) {
            remarks.say(("the GitHub account is assumed to follow \"%s\" in each repository name; for"
                    + " a different prefix, set the lab's repositoryPrefix in the course file")
                    .formatted(prefix));
        } else if (name.contains("-")) {
            remarks.say(name, "the whole repository name is used as the GitHub account; to remove a prefix, set"
                    + " the lab's repositoryPrefix in the course file");
        }
    }
}
