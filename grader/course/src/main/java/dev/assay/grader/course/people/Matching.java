package dev.assay.grader.course.people;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Groups accounts into people. Rules run from the strongest evidence to the weakest: the instructor's decisions, exact
 * identifiers, addresses, other spellings of an id, and names. A rule joins accounts only if no two of them contradict
 * each other; otherwise it reports them and joins none.
 */
final class Matching {
    /** More candidates than this for one identifier mean that it is a placeholder. */
    private static final int MAX_CANDIDATES = 200;

    private static final String ANONYMOUS = "participant";

    private final SortedMap<String, Account> accounts = new TreeMap<>();
    private final Map<String, Cluster> clusters = new HashMap<>();
    private final List<ClassList.Link> separations;
    private final List<Finding> findings = new ArrayList<>();

    /**
     * Accounts that a rule joined, or could not decide about.
     *
     * @param shared the address, id or name that they have in common
     */
    record Finding(List<String> keys, Identifier shared, boolean isJoined) {}

    Matching(Collection<Account> all, List<ClassList.Link> links) {
        for (Account account : all) {
            accounts.put(account.key(), account);
            clusters.put(account.key(), new Cluster(account));
        }
        List<ClassList.Link> known = links.stream()
                .filter(link -> accounts.containsKey(link.from()) && accounts.containsKey(link.to()))
                .toList();
        separations = known.stream().filter(link -> !link.isSame()).toList();
        known.stream().filter(ClassList.Link::isSame).forEach(link -> join(link.from(), link.to()));
        matchIdentifiers();
        matchAddresses();
        matchSpellings();
        matchMoodleNumbers();
        matchNames();
    }

    Collection<Cluster> clusters() {
        return new LinkedHashSet<>(accounts.keySet().stream().map(clusters::get).toList());
    }

    List<Finding> findings() {
        return findings;
    }

    private void matchIdentifiers() {
        Set<Identifier.Kind> kinds =
                Set.of(Identifier.Kind.ID, Identifier.Kind.CANVAS, Identifier.Kind.GITHUB, Identifier.Kind.FILE);
        candidates(account -> account.identifiers().stream()
                        .filter(one -> kinds.contains(one.kind()))
                        .map(one -> one.kind() == Identifier.Kind.GITHUB
                                ? Identifier.github(one.folded())
                                : one.toString()))
                .forEach((text, keys) -> {
                    // The same bare id can be one student's login and another's number.
                    boolean isBare = Identifier.parse(text).kind() == Identifier.Kind.ID;
                    match(
                            keys,
                            Optional.empty(),
                            (a, b) -> a.sharesList(b) || (isBare && a.allNames(b, Names::areUnrelated)));
                });
    }

    private void matchAddresses() {
        candidates(account -> values(account, Identifier.Kind.EMAIL)).forEach((address, keys) -> {
            long ids = distinct(keys).stream()
                    .map(cluster -> cluster.values(Identifier.Kind.ID))
                    .filter(values -> !values.isEmpty())
                    .distinct()
                    .count();
            long spellings = keys.stream()
                    .filter(key -> Identifier.parse(key).kind() == Identifier.Kind.ID)
                    .count();
            Identifier shared = new Identifier(Identifier.Kind.EMAIL, "", address);
            match(keys, Optional.of(shared).filter(_ -> spellings > 1), (a, b) -> {
                boolean areTwoEntries = a.differsIn(Identifier.Kind.ID, b) || a.sharesRun(b);
                return areTwoEntries && (ids > 2 || a.allNames(b, (one, two) -> !Names.agree(one, two)));
            });
            findings.add(new Finding(keys, shared, false));
        });
    }

    private void matchSpellings() {
        candidates(account -> values(account, Identifier.Kind.ID, Identifier.Kind.CANVAS, Identifier.Kind.GITHUB))
                .forEach((id, keys) -> {
                    // A number can mean different people on two platforms, unless their names confirm the match.
                    boolean isNumber = id.matches("\\d+");
                    boolean isExact = !isNumber
                            && keys.stream()
                                    .allMatch(
                                            key -> Identifier.parse(key).value().equals(id));
                    Identifier shared = new Identifier(Identifier.Kind.ID, "", id);
                    match(
                            keys,
                            Optional.of(shared).filter(_ -> !isExact),
                            (a, b) -> a.sharesRun(b)
                                    || contradict(a, b)
                                    || (isNumber && a.allNames(b, (one, two) -> !Names.agree(one, two))));
                    if (!distinct(keys).stream().allMatch(Matching::isListed)) {
                        findings.add(new Finding(keys, shared, false));
                    }
                });
    }

    private void matchMoodleNumbers() {
        // A participant whose name was hidden, or unreadable, in one download and shown in another.
        candidates(account -> isMoodle(account)
                        ? Stream.of(Identifier.parse(account.key()).toString())
                        : Stream.empty())
                .forEach((number, keys) -> match(keys, Optional.empty(), (a, b) -> a.allNames(b, (one, two) -> true)));
        // Earlier releases stored a participant under the bare number.
        candidates(account -> isMoodle(account)
                                || (account.runs().isEmpty() && !account.name().isEmpty())
                        ? Stream.of(Identifier.parse(account.key()).value() + " "
                                + (account.name().isEmpty() ? ANONYMOUS : Names.letters(account.name())))
                        : Stream.empty())
                .forEach((number, keys) -> match(
                        keys,
                        Optional.empty(),
                        (a, b) -> a.isFromEarlierRelease() == b.isFromEarlierRelease() || contradict(a, b)));
    }

    private void matchNames() {
        candidates(account -> Stream.of(Names.key(account.fullName())).filter(key -> !key.isEmpty()))
                .forEach((name, keys) -> match(
                        keys,
                        Optional.of(new Identifier(
                                Identifier.Kind.NAME,
                                "",
                                accounts.get(keys.getLast()).fullName())),
                        (a, b) -> a.sharesRun(b)
                                || contradict(a, b)
                                || a.differsIn(Identifier.Kind.ID, b)
                                || a.differsInMoodle(b)
                                || a.looksLikeOtherCanvasUser(b)
                                || b.looksLikeOtherCanvasUser(a)));
    }

    private static boolean contradict(Cluster a, Cluster b) {
        return a.differsIn(Identifier.Kind.EMAIL, b)
                || a.differsIn(Identifier.Kind.CANVAS, b)
                || a.differsIn(Identifier.Kind.GITHUB, b)
                || a.allNames(b, Names::areUnrelated);
    }

    private static boolean isMoodle(Account account) {
        return Identifier.parse(account.key()).kind() == Identifier.Kind.MOODLE;
    }

    private static boolean isListed(Cluster cluster) {
        return cluster.accounts().stream().anyMatch(Account::isListed);
    }

    private static Stream<String> values(Account account, Identifier.Kind... kinds) {
        return account.identifiers().stream()
                .filter(one -> List.of(kinds).contains(one.kind()))
                .map(Identifier::folded);
    }

    /** The keys of accounts by something that they share, where it is shared by several people so far. */
    private SortedMap<String, List<String>> candidates(Function<Account, Stream<String>> features) {
        SortedMap<String, List<String>> keys = new TreeMap<>();
        accounts.forEach((key, account) -> features.apply(account)
                .distinct()
                .forEach(feature ->
                        keys.computeIfAbsent(feature, _ -> new ArrayList<>()).add(key)));
        keys.values().removeIf(shared -> shared.size() < 2 || distinct(shared).size() < 2);
        return keys;
    }

    private List<Cluster> distinct(List<String> keys) {
        return keys.stream().map(clusters::get).distinct().toList();
    }

    /**
     * Joins each set of candidates that fit each other and no other candidate.
     *
     * @param shared what to report about a join; empty if the join needs no report
     */
    private void match(List<String> keys, Optional<Identifier> shared, BiPredicate<Cluster, Cluster> conflict) {
        List<Cluster> all = distinct(keys);
        if (all.size() > MAX_CANDIDATES) {
            return;
        }
        Map<Cluster, List<Cluster>> fitting = new LinkedHashMap<>();
        for (Cluster one : all) {
            fitting.put(
                    one,
                    all.stream()
                            .filter(two -> two.equals(one) || !(areKeptApart(one, two) || conflict.test(one, two)))
                            .toList());
        }
        List<List<String>> joined = new ArrayList<>();
        for (List<Cluster> set : new LinkedHashSet<>(fitting.values())) {
            boolean isClear = set.stream().allMatch(one -> fitting.get(one).equals(set));
            boolean isWidest = set.stream().allMatch(one -> fitting.get(one).size() <= set.size());
            if (set.size() > 1 && isWidest) {
                List<String> own = keys.stream()
                        .filter(key -> set.contains(clusters.get(key)))
                        .toList();
                shared.ifPresent(one -> findings.add(new Finding(own, one, isClear)));
                if (isClear) {
                    joined.add(own);
                }
            }
        }
        joined.forEach(own -> own.forEach(key -> join(key, own.getFirst())));
    }

    private boolean areKeptApart(Cluster one, Cluster two) {
        return (one.isFromEarlierRelease() && two.isFromEarlierRelease()) || areSeparated(one, two);
    }

    /** Whether the instructor has said that the owners of two accounts are different people. */
    boolean areSeparated(String one, String two) {
        return areSeparated(clusters.get(one), clusters.get(two));
    }

    private boolean areSeparated(Cluster one, Cluster two) {
        return separations.stream().anyMatch(link -> {
            List<Cluster> ends = List.of(clusters.get(link.from()), clusters.get(link.to()));
            return ends.equals(List.of(one, two)) || ends.equals(List.of(two, one));
        });
    }

    private void join(String from, String to) {
        Cluster source = clusters.get(from);
        Cluster target = clusters.get(to);
        if (!source.equals(target)) {
            target.absorb(source);
            source.accounts().forEach(account -> clusters.put(account.key(), target));
        }
    }
}
