package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Membership;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the doubts about who is who, and who works with whom. */
record PeopleChecks(Ledger ledger, Problems problems) {
    /** With this many different submitters, a group is doubtful if a later one's score is lower. */
    private static final int MIN_INDEPENDENT_SUBMITTERS = 3;

    private static final int MAX_PLAUSIBLE_SUBMITTERS = 4;

    /** What people write in place of a group, as {@link Names#letters} returns it. */
    private static final Pattern WORKS_ALONE = Pattern.compile(
            "(?:works?|working)?(?:solo|alone|indiv(?:idual(?:ly|s)?)?|single|independent|alleine?|einzel(?:n|abgabe)?)(?:work|project)?"
                    + "|(?:my)?self|(?:onmy)?own|no|na|nopartner|ungrouped|tba|not(?:assigned|inagroup|inateam)|(?:keine|ohne)(?:gruppe)?");

    void checkAccounts(List<String> labs) {
        ledger.classList().people().stream()
                .filter(person -> ledger.isDropped(person.id()))
                .forEach(this::checkDropped);
        ledger.classList().notices().stream()
                .filter(notice -> notice.people().stream().noneMatch(person -> ledger.isDropped(person.id())))
                .forEach(notice -> notice.people()
                        .forEach(person -> problems.add(
                                notice.isJoined() ? ProblemType.WEAK_MATCH : ProblemType.AMBIGUOUS_ACCOUNTS,
                                "",
                                person.id(),
                                notice.subject(),
                                Evidence.namesakes(notice.people(), notice.shared()))));
        List<Person> people = ledger.people();
        boolean hasList = people.stream().anyMatch(Person::isListed);
        for (Person person : people) {
            Stream.concat(Stream.of(""), labs.stream())
                    .forEach(lab -> ledger.doubtfulRows(lab, person).forEach(row -> addDoubtfulRow(lab, person, row)));
            ledger.disputedAccount(person)
                    .ifPresent(account -> problems.add(
                            ProblemType.DISPUTED_ACCOUNT,
                            "",
                            person.student(),
                            account,
                            Released.STUDENT_VALUE.of(account)));
            if (ledger.hasLeftList(person)) {
                problems.add(ProblemType.LEFT_CLASS_LIST, "", person.student());
            } else if (hasList && !person.isListed()) {
                List<String> active = labs.stream()
                        .filter(lab -> !ledger.counted(lab, person.id()).isEmpty()
                                || ledger.group(lab, person).isPresent())
                        .toList();
                active.forEach(lab -> problems.add(ProblemType.UNLISTED, lab, person.student()));
                if (active.isEmpty()) {
                    problems.add(ProblemType.UNLISTED_WITHOUT_WORK, "", person.student());
                }
            }
        }
    }

    /** The row may have had an upload that counts for the student's teammates too. */
    private void addDoubtfulRow(String labId, Person person, String row) {
        Optional<String> group = ledger.group(labId, person);
        ledger.people().stream()
                .filter(one -> one.equals(person) || (group.isPresent() && group.equals(ledger.group(labId, one))))
                .forEach(one -> problems.add(ProblemType.DOUBTFUL_ROW, labId, one.student(), row, Evidence.of(row)));
    }

    private void checkDropped(Person person) {
        List<Instant> drops = ledger.entries().stream()
                .filter(entry -> entry.decision() instanceof Decision.Drop(String account)
                        && ledger.owner(account).equals(Optional.of(person)))
                .map(Entry::time)
                .toList();
        long courseRevision =
                ledger.revision("", Source.Role.COURSE).map(Revision::number).orElse(0L);
        ledger.runs("").reversed().stream()
                .filter(run -> !ledger.hasLeftList(person)
                        && person.accounts().stream()
                                .anyMatch(account -> account.runs().contains(run.number())))
                .findFirst()
                .filter(run -> drops.isEmpty()
                        ? run.revision() > courseRevision
                        : run.startedAt().filter(drops.getLast()::isBefore).isPresent())
                .ifPresent(run -> problems.add(
                        ProblemType.DROPPED_BUT_LISTED,
                        "",
                        person.student(),
                        run.source().name(),
                        Evidence.of(run.number())));
    }

    /**
     * In a team, one member submits, or several submit versions that build on each other. In a section, everyone
     * submits, and the scores go up and down. Two such members prove nothing, unless most groups look the same.
     */
    private void checkTeams(String labId, Map<String, List<Person>> groups) {
        Map<String, Integer> submitters = new TreeMap<>();
        Set<String> erratic = new HashSet<>();
        Set<String> unequal = new HashSet<>();
        groups.forEach((team, members) -> {
            if (ledger.fact(labId, members.getFirst(), Fact.Kind.TEAM).isEmpty()) {
                return;
            }
            LinkedHashMap<String, Attempt> latest = new LinkedHashMap<>();
            ledger.counted(labId, members.getFirst().id())
                    .forEach(one -> ledger.classList()
                            .owner(one.stored().account())
                            .ifPresent(owner -> latest.putLast(owner.id(), one)));
            Set<String> digests = new HashSet<>();
            List<Attempt> distinct = latest.values().stream()
                    .filter(one -> digests.add(one.digest()))
                    .toList();
            if (distinct.size() > 1) {
                submitters.put(team, distinct.size());
            }
            // Members upload drafts to the server to see their results, so those scores go up and down in any team.
            List<Attempt> versions =
                    distinct.stream().filter(one -> !one.isServerUpload()).toList();
            if (versions.stream().map(Attempt::points).distinct().count() > 1) {
                unequal.add(team);
            }
            for (int i = 1; i < versions.size(); i++) {
                int gain = versions.get(i).points() - versions.get(i - 1).points();
                if (gain < 0
                        || (gain > 0
                                && versions.get(i)
                                        .submittedAt()
                                        .equals(versions.get(i - 1).submittedAt()))) {
                    erratic.add(team);
                }
            }
        });
        boolean areSections = erratic.size() > 1 && 2 * erratic.size() > groups.size();
        submitters.forEach((team, count) -> {
            if (areSections
                    || count > MAX_PLAUSIBLE_SUBMITTERS
                    || (count >= MIN_INDEPENDENT_SUBMITTERS && erratic.contains(team))) {
                List<String> ids = groups.get(team).stream().map(Person::id).toList();
                problems.add(
                        ProblemType.DOUBTFUL_GROUP,
                        labId,
                        ids,
                        team + " " + ids + " (each has submitted different work)",
                        Evidence.of(team, ids).causedBy("IMPLAUSIBLE_TEAM"));
            } else if (unequal.contains(team)) {
                problems.note(ProblemType.SEVERAL_SUBMITTERS, labId, team);
            }
        });
    }

    void checkGroups(String labId) {
        Map<String, List<Person>> groups = new TreeMap<>(ledger.groups(labId));
        checkTeams(labId, groups);
        List<Run> runs = ledger.runs(labId);
        for (Person person : ledger.people()) {
            List<Membership> rows = ledger.memberships(labId, person);
            if (rows.isEmpty()) {
                continue;
            }
            Membership last = rows.getLast();
            // A later import from the command line replaces an earlier one.
            List<Membership> current = rows.stream()
                    .filter(row -> row.run().equals(last.run()) || !row.run().is(Source.Role.COMMAND))
                    .toList();
            Set<String> teams = current.stream().map(Membership::team).collect(Collectors.toCollection(TreeSet::new));
            if (teams.size() > 1) {
                String text = "%s [%s]"
                        .formatted(
                                person.student().label(),
                                current.stream()
                                        .map(row -> (row.team().isEmpty() ? "none" : row.team()) + " in "
                                                + row.place().file())
                                        .sorted()
                                        .collect(Collectors.joining(" and ")));
                // The teammates' grades are in doubt only if this student's uploads could count for them.
                boolean hasUploaded = ledger.counted(labId, person.id()).stream()
                        .anyMatch(one ->
                                ledger.classList().owner(one.stored().account()).equals(Optional.of(person)));
                Stream.concat(
                                Stream.of(person),
                                teams.stream()
                                        .filter(_ -> hasUploaded)
                                        .flatMap(team -> groups.getOrDefault(team, List.of()).stream()))
                        .forEach(member -> problems.add(
                                ProblemType.UNCLEAR_GROUP,
                                labId,
                                member.id(),
                                text,
                                Evidence.groups(person, current, last.team()).causedBy("TWO_GROUPS")));
            }
            if (!last.team().isEmpty()
                    && current.stream().allMatch(row -> row.run().is(Source.Role.COMMAND))
                    && runs.stream()
                            .anyMatch(run -> run.number() > last.run().number()
                                    && (run.is(Source.Role.GROUPS)
                                            || run.source()
                                                    .name()
                                                    .equals(last.run().source().name())))) {
                problems.add(
                        ProblemType.UNCLEAR_GROUP,
                        labId,
                        person.student(),
                        last.team() + " in " + last.place() + ", which still counts although the groups file lacks it",
                        Released.MEMBER.of(last.team(), last.place().file()).causedBy("LEFTOVER_MEMBER"));
            }
        }
        Map<String, Long> spellings =
                groups.keySet().stream().collect(Collectors.groupingBy(PeopleChecks::folded, Collectors.counting()));
        groups.forEach((team, members) -> {
            if (members.size() > 1 && WORKS_ALONE.matcher(Names.letters(team)).matches()) {
                List<String> ids = members.stream().map(Person::id).toList();
                String detail = team + " " + ids + " (the name suggests that they work alone)";
                problems.add(ProblemType.DOUBTFUL_GROUP, labId, ids, detail, Evidence.of(team, ids));
            }
            if (List.of("Default group", "Standard-Gruppe").contains(team)) {
                members.stream()
                        .filter(member -> !ledger.counted(labId, member.id()).isEmpty())
                        .forEach(member -> problems.add(ProblemType.DEFAULT_GROUP, labId, member.student()));
            }
            List<Set<Run>> sources = members.stream()
                    .map(member -> ledger.memberships(labId, member).stream()
                            .filter(row -> row.team().equals(team))
                            .map(Membership::run)
                            .collect(Collectors.toSet()))
                    .filter(own -> !own.isEmpty())
                    .toList();
            if (sources.isEmpty()) {
                return;
            }
            if (runs.stream().noneMatch(run -> sources.stream().allMatch(own -> own.contains(run)))) {
                String ids = members.stream().map(Person::id).collect(Collectors.joining(", "));
                members.forEach(member -> problems.add(
                        ProblemType.UNCLEAR_GROUP,
                        labId,
                        member.id(),
                        team + " [" + ids + "] (its members come from different files)",
                        Released.MEMBERS.of(team, ids, "").causedBy("SPLIT_GROUP")));
            }
            if (spellings.get(folded(team)) > 1) {
                members.forEach(member -> problems.add(
                        ProblemType.UNCLEAR_GROUP,
                        labId,
                        member.student(),
                        team + ", which differs from another group only in case or spacing",
                        Released.STUDENT_VALUE.of(team).causedBy("SIMILAR_GROUPS")));
            }
        });
    }

    private static String folded(String team) {
        return team.toLowerCase(Locale.ROOT).replace(" ", "");
    }
}
