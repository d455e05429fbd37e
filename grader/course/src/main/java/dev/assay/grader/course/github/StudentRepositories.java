package dev.assay.grader.course.github;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.people.Person;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives each student or group a private copy of a lab's template. It keeps no state, so running it again resumes. */
public final class StudentRepositories {
    /** GitHub fills a new copy in the background. */
    private static final Duration COPY_TIME = Duration.ofSeconds(30);

    private final GitHub github;
    private final LabRepositories lab;
    private final Consumer<String> say;
    private final Map<String, GitHub.Repository> existing = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> withoutAccess = new TreeMap<>();
    private boolean hasFailed;

    /**
     * The state after a run.
     *
     * @param withoutAccess the reason for each student who cannot push yet, by the student's label
     * @param hasSkipped whether a student lacks an account or a usable repository name
     * @param hasFailed whether a request to GitHub failed
     */
    public record Outcome(int students, Map<String, String> withoutAccess, boolean hasSkipped, boolean hasFailed) {}

    /** {@code say} receives the progress. */
    public StudentRepositories(GitHub github, LabRepositories lab, Consumer<String> say) {
        this.github = github;
        this.lab = lab;
        this.say = say;
    }

    /**
     * Creates what is missing, and invites everyone who has neither access nor a valid invitation.
     *
     * @param allowsMemberAccess whether to create repositories that every member of the organization may be able to read
     * @throws UnusableDataException if there are no students or no template, or new repositories may not be private
     * @throws GitHubException if the organization's repositories cannot be listed, or the request for its settings fails
     */
    public Outcome create(Ledger ledger, boolean allowsMemberAccess) throws UnusableDataException, GitHubException {
        List<Person> people = ledger.people().stream()
                .filter(one -> one.isListed() || ledger.group(lab.labId(), one).isPresent())
                .toList();
        if (people.isEmpty()) {
            throw new UnusableDataException("there are no students; name a classList, or the lab's groups");
        }
        github.waitOutLimits(say);
        GitHub.Listing listing = github.repositories(lab.organization());
        if (!listing.failure().isEmpty()) {
            throw new GitHubException(
                    "cannot list the repositories of %s: %s".formatted(lab.organization(), listing.failure()));
        }
        listing.repositories().forEach(one -> existing.put(one.name(), one));
        GitHub.Repository template = existing.get(lab.template());
        if (template == null || !template.isTemplate()) {
            throw new UnusableDataException(
                    "there is no template repository %s/%s; run the commands that `assay publish github` prints"
                            .formatted(lab.organization(), lab.template()));
        }
        Map<GitHub.Repository, List<Person>> ready = new LinkedHashMap<>();
        Map<String, List<Person>> plan = plan(ledger, people);
        boolean hasSkipped = !withoutAccess.isEmpty();
        boolean createsRepositories = !plan.keySet().stream().allMatch(existing::containsKey);
        checkMemberPrivileges(createsRepositories && !allowsMemberAccess);
        plan.forEach((name, members) -> {
            try {
                GitHub.Repository repository = existing.get(name);
                if (repository == null) {
                    if (members.size() == 1) {
                        github.userId(
                                login(members.getFirst()).orElseThrow()); // A misspelled account gets no repository.
                    }
                    repository = github.copy(template, lab.organization(), name);
                    say.accept("created " + repository.fullName());
                }
                if (!repository.isPrivate()) {
                    throw new GitHubException("it is public; make it private");
                }
                ready.put(repository, members);
                for (Person member : members) {
                    invite(repository, member);
                }
            } catch (GitHubException e) {
                fail(members, name, e);
            }
        });
        fillEmpty(template, ready);
        return new Outcome(people.size(), withoutAccess, hasSkipped, hasFailed);
    }

    /** These settings do no harm while no student is a member, so staff can go on in spite of them. */
    private void checkMemberPrivileges(boolean needsPrivacy) throws UnusableDataException, GitHubException {
        GitHub.MemberPrivileges members;
        try {
            members = github.memberPrivileges(lab.organization());
        } catch (GitHubException e) {
            if (needsPrivacy) {
                throw new GitHubException(
                        "no repository was created, because the base permission of %s cannot be read: %s"
                                .formatted(lab.organization(), e.getMessage()),
                        e);
            }
            warnOfPrivileges(
                    "check that the base permission is No permission and repository creation is off. Assay could not"
                            + " read these settings: " + e.getMessage());
            return;
        }
        if (!members.basePermission().equals(Optional.of("none"))) {
            String remedy = members.basePermission()
                    .map(permission -> "set the base permission to No permission. It is " + permission
                            + ", so every member can read the hidden tests and all students' work.")
                    .orElse("the base permission must be No permission, but GitHub did not show it. Log in as an owner,"
                            + " and run `gh auth refresh -s admin:org`.");
            if (needsPrivacy) {
                throw new UnusableDataException(
                        ("no repository was created. In the Member privileges of %s, %s If no student is a member,"
                                        + " add --allow-member-access.")
                                .formatted(lab.organization(), remedy));
            }
            warnOfPrivileges(remedy);
        }
        if (members.canCreateRepositories().isEmpty()) {
            warnOfPrivileges("check that repository creation is off. GitHub did not show this setting.");
        } else if (members.canCreateRepositories().get()) {
            warnOfPrivileges(
                    "turn off repository creation. A member can create a repository in another student's name.");
        }
    }

    private void warnOfPrivileges(String text) {
        say.accept("warning: in the Member privileges of %s, %s".formatted(lab.organization(), text));
    }

    /** The members of each repository, by its name. A name must lead grading back to the same students. */
    private Map<String, List<Person>> plan(Ledger ledger, List<Person> people) {
        Map<String, List<Person>> plan = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, String> owners = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        people.forEach(one -> login(one).ifPresent(login -> owners.putIfAbsent(login, "student " + one.id())));
        for (Person person : people) {
            Optional<String> group = ledger.group(lab.labId(), person);
            String suffix =
                    group.map(StudentRepositories::slug).or(() -> login(person)).orElse("");
            String owner = group.map(name -> "group " + name).orElse("student " + person.id());
            String name = lab.prefix() + suffix;
            if (login(person).isEmpty()) {
                withoutAccess.put(
                        person.student().label(),
                        "no valid GitHub account; write the login in the column github, without @ or a URL");
            } else if (!owners.computeIfAbsent(suffix, _ -> owner).equals(owner)
                    || !lab.isStudentName(name)
                    || !Names.letters(suffix).equals(Names.letters(group.orElse(suffix)))) {
                withoutAccess.put(
                        person.student().label(),
                        "the name %s is taken or does not identify %s; correct the account or rename the group"
                                .formatted(name, owner));
            } else {
                plan.computeIfAbsent(name, _ -> new ArrayList<>()).add(person);
            }
        }
        return plan;
    }

    private static String slug(String group) {
        return Normalizer.normalize(group, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .replaceAll("\\W+", "-")
                .replaceAll("^-|-$", "")
                .toLowerCase(Locale.ROOT);
    }

    /** Of several accounts, one that already has a repository. */
    private Optional<String> login(Person person) {
        return person.identifiers().stream()
                .filter(id -> id.kind() == Identifier.Kind.GITHUB && id.value().matches("\\w[\\w-]*"))
                .map(Identifier::value)
                .reduce((first, next) -> existing.containsKey(lab.prefix() + first) ? first : next);
    }

    private void invite(GitHub.Repository repository, Person person) {
        String login = login(person).orElseThrow();
        try {
            if (github.hasWriteAccess(repository, login)) {
                return;
            }
            Optional<GitHub.Invitation> open = Optional.empty();
            String doubt = "";
            try {
                open = github.invitations(repository).stream()
                        .filter(one -> one.login().equalsIgnoreCase(login))
                        .findFirst();
            } catch (GitHubException e) {
                doubt = "; an earlier invitation may have expired, but GitHub did not list them (%s)"
                        .formatted(e.getMessage());
            }
            boolean isExpired = open.filter(GitHub.Invitation::isExpired).isPresent();
            if (isExpired) {
                github.cancel(repository, open.get());
            }
            if ((open.isPresent() && !isExpired) || github.invite(repository, login)) {
                withoutAccess.put(
                        person.student().label(),
                        "%s has not accepted the %sinvitation to %s yet%s"
                                .formatted(login, isExpired ? "renewed " : "", repository.fullName(), doubt));
            }
        } catch (GitHubException e) {
            fail(List.of(person), repository.name(), e);
        }
    }

    /** GitHub has been seen to report success and leave the copy empty if the template has a file over 10 MB. */
    private void fillEmpty(GitHub.Repository template, Map<GitHub.Repository, List<Person>> repositories) {
        boolean hasWaited = false;
        for (var entry : repositories.entrySet()) {
            GitHub.Repository repository = entry.getKey();
            try {
                if (github.branches(repository).isEmpty()) {
                    github.host().pause(hasWaited ? Duration.ZERO : COPY_TIME);
                    hasWaited = true;
                    if (github.branches(repository).isEmpty()) {
                        github.pushFiles(template, repository);
                        say.accept("%s was empty, so the template was pushed to it".formatted(repository.fullName()));
                    }
                }
            } catch (GitHubException e) {
                fail(entry.getValue(), repository.name(), e);
            }
        }
    }

    private void fail(List<Person> members, String name, GitHubException e) {
        hasFailed = true;
        members.forEach(one ->
                withoutAccess.put(one.student().label(), "cannot set up %s: %s".formatted(name, e.getMessage())));
    }
}
