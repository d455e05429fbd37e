package dev.assay.grader.questions.repair;

import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.submissions.UploadFinder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns the uploads of a download to the papers of an exam. The accounts are matched as in the gradebook, but nothing is
 * stored there.
 *
 * @param latest each student's last upload, in the order of the papers
 * @param problems the uploads that belong to no paper, or whose order is unknown
 * @param absent the students to whom no upload was assigned
 */
record ReturnedWork(Map<Paper, Upload> latest, List<String> problems, List<Student> absent) {
    /** Stands for the download among the runs of the gradebook. Two accounts of one run are two people. */
    private static final Set<Long> RUN = Set.of(Long.MAX_VALUE);

    /** A platform's file numbers say nothing, because the files of one upload have different ones. */
    private static final Comparator<Upload> BY_TIME = Comparator.comparing(
                    (Upload upload) -> upload.submittedAt().orElse(Instant.MIN))
            .thenComparingLong(Upload::line);

    static ReturnedWork of(UploadFinder download, List<Paper> papers, ClassList known) {
        ClassList people = withAccountsOf(download, known);
        Map<String, List<Paper>> byPerson = papers.stream()
                .collect(Collectors.groupingBy(
                        paper -> people.owner(paper.account()).map(Person::id).orElse("")));
        Map<String, List<Upload>> byPaper = new HashMap<>();
        List<String> problems = new ArrayList<>();
        for (Upload upload : download.uploads()) {
            String account = upload.student().id();
            List<Paper> owners =
                    byPerson.getOrDefault(people.owner(account).orElseThrow().id(), List.of());
            if (owners.isEmpty() && known.owner(account).isEmpty()) {
                owners = papers.stream()
                        .filter(paper -> paper.name().equals(account))
                        .toList();
            }
            if (owners.size() == 1) {
                byPaper.computeIfAbsent(owners.getFirst().name(), _ -> new ArrayList<>())
                        .add(upload);
            } else {
                problems.add(
                        "%s was not marked, because it matches %s with tasks; if it should count, name it after the student's id"
                                .formatted(upload.origin(), owners.isEmpty() ? "no student" : "several students"));
            }
        }
        Map<Paper, Upload> latest = new LinkedHashMap<>();
        for (Paper paper : papers) {
            List<Upload> own = byPaper.getOrDefault(paper.name(), List.of()).stream()
                    .sorted(BY_TIME.reversed())
                    .toList();
            // An upload without a time may be later than any that has one.
            Optional<Upload> rival = own.stream()
                    .skip(1)
                    .filter(other -> BY_TIME.compare(own.getFirst(), other) == 0
                            || other.submittedAt().isPresent()
                                    != own.getFirst().submittedAt().isPresent())
                    .findFirst();
            if (rival.isPresent()) {
                problems.add(
                        "%s was not marked, because it is unknown whether %s or %s should count; remove one from the download"
                                .formatted(paper.student().label(), fileName(own.getFirst()), fileName(rival.get())));
            } else if (!own.isEmpty()) {
                latest.put(paper, own.getFirst());
            }
        }
        return new ReturnedWork(
                latest,
                problems,
                papers.stream()
                        .filter(paper -> !byPaper.containsKey(paper.name()))
                        .map(Paper::student)
                        .toList());
    }

    /** The work in an account's repository that its last commit lacks. */
    static List<String> otherWork(UploadFinder download, Upload upload) {
        return download.facts().stream()
                .filter(fact -> fact.kind() == Fact.Kind.UNMERGED_BRANCHES
                        && fact.account().equals(upload.student().id()))
                .flatMap(fact -> fact.value().lines().map(CloneFinding::parse))
                .flatMap(finding -> switch (finding.kind()) {
                    case BRANCH, UPSTREAM -> Stream.of("the branch %s has other code".formatted(finding.name()));
                    case UNCOMMITTED, COMMITTED -> Stream.of("the repository has uncommitted edits");
                    case UNREADABLE, LOST -> Stream.of("a part of the repository cannot be read");
                    case TOO_MANY_ATTEMPTS, SHALLOW, TOO_MANY_COMMITS -> Stream.empty();
                })
                .distinct()
                .toList();
    }

    private static String fileName(Upload upload) {
        return upload.path().replaceFirst(".*[/\\\\]", "");
    }

    private static ClassList withAccountsOf(UploadFinder download, ClassList known) {
        Map<String, Account> accounts = new HashMap<>();
        List<ClassList.Link> links = new ArrayList<>();
        for (Person person : known.people()) {
            for (Account account : person.accounts()) {
                accounts.put(account.key(), account);
                links.add(new ClassList.Link(account.key(), person.key(), true));
            }
        }
        links.removeIf(link -> link.from().equals(link.to()));
        Map<String, Set<String>> aliases = download.facts().stream()
                .filter(fact -> fact.kind() == Fact.Kind.ALIAS)
                .collect(Collectors.groupingBy(Fact::account, Collectors.mapping(Fact::value, Collectors.toSet())));
        for (Upload upload : download.uploads()) {
            Account named = Account.of(upload.student());
            accounts.putIfAbsent(
                    named.key(),
                    new Account(
                            named.key(),
                            named.name(),
                            named.email(),
                            aliases.getOrDefault(named.key(), Set.of()),
                            RUN,
                            false));
        }
        return new ClassList(accounts.values(), links);
    }
}
