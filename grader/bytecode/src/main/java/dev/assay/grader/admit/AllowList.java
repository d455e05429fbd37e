package dev.assay.grader.admit;

import dev.assay.grader.lab.JUnitRuntime;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What student code may use of the JDK, as allow-list.txt states it. The list is closed: what is not on it is refused,
 * whatever it is, so that nothing that a later JDK brings gets in unseen.
 */
final class AllowList {
    private static final String RESOURCE = "allow-list.txt";

    private final Map<String, Members> classes = new HashMap<>();
    private final Map<String, Members> packages = new HashMap<>();
    private final List<Topic> topics = new ArrayList<>();
    private int version;
    /** The list that this one extends; null if there is none. */
    private AllowList base;
    /** Further classes that are allowed with all their members, by binary name. */
    private Predicate<String> whole = _ -> false;

    /**
     * What belongs together.
     *
     * @param words for students, line by line
     */
    record Topic(String title, List<String> words, List<Entry> entries) {
        Topic(String title) {
            this(title, new ArrayList<>(), new ArrayList<>());
        }
    }

    /**
     * One line of the list.
     *
     * @param name of a class, or of a package and ".*"
     * @param members as written
     * @param reason why it is on the list
     */
    record Entry(String name, List<String> members, String reason) {}

    /** Either the names that are in, or all but the names that are out. */
    private record Members(boolean isAll, Set<String> names) {
        boolean admits(String name) {
            return isAll != (names.contains(name)
                    || names.stream().anyMatch(one -> one.endsWith("*") && name.startsWith(one.replace("*", ""))));
        }
    }

    /** What labs with a contract allow. Every other list adds to it. */
    static AllowList forContractLabs() {
        return new AllowList(AdmissionTexts.lines(RESOURCE));
    }

    /** That list and what JUnit labs allow besides. Its topics are only those additions. */
    static AllowList forJUnitLabs() {
        return forContractLabs().and("allow-list-junit.txt");
    }

    /** The list of a JUnit lab in one runtime. */
    static AllowList of(JUnitRuntime runtime) {
        return switch (runtime) {
            case DETERMINISTIC -> forJUnitLabs();
            case THREADS -> forJUnitLabs().and("allow-list-threads.txt");
            case STANDARD -> forJUnitLabs().and("allow-list-threads.txt").and("allow-list-standard.txt")
                    .and("allow-list-exceptions.txt");
        };
    }

    /** This list and the additions in a resource. Its topics are only those additions. */
    AllowList and(String resource) {
        AllowList list = new AllowList(AdmissionTexts.lines(resource));
        list.base = this;
        return list;
    }

    /** This list and all members of further classes, which are chosen by binary name. */
    AllowList andClasses(Predicate<String> isAllowed) {
        AllowList list = new AllowList(List.of());
        list.base = this;
        list.whole = isAllowed;
        return list;
    }

    /**
     * @param lines as described at the top of allow-list.txt
     * @throws IllegalArgumentException if a line has another form, gives no reason, or names a class again
     */
    AllowList(List<String> lines) {
        String group = "";
        int number = 0;
        for (String line : lines) {
            number++;
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (line.startsWith("version ")) {
                version = Integer.parseInt(line.substring("version ".length()));
            } else if (line.startsWith("== ")) {
                topics.add(new Topic(line.substring(3)));
                group = "";
            } else if (topics.isEmpty()) {
                throw wrong(number, line, "stands before the first topic");
            } else if (line.startsWith("| ")) {
                topics.getLast().words().add(line.substring(2));
            } else if (line.startsWith("-- ")) {
                group = line.substring(3).strip();
            } else {
                add(entry(number, line, group), number, line);
            }
        }
    }

    private static IllegalArgumentException wrong(int number, String line, String what) {
        return new IllegalArgumentException("%s line %d %s: %s".formatted(RESOURCE, number, what, line));
    }

    private static Entry entry(int number, String line, String group) {
        int colon = line.indexOf(": ");
        int hash = line.indexOf("   # ");
        String reason = hash < 0 ? group : line.substring(hash + 5).strip();
        if (colon < 0 || reason.isEmpty()) {
            throw wrong(number, line, "is not `class: members # reason`, and stands under no reason");
        }
        String members = line.substring(colon + 1, hash < 0 ? line.length() : hash).strip();
        return new Entry(line.substring(0, colon).strip(), List.of(members.split(" +")), reason);
    }

    private void add(Entry entry, int number, String line) {
        if (!add(entry.name(), entry.members())) {
            throw wrong(number, line, "has wrong members, or names a class again");
        }
        topics.getLast().entries().add(entry);
    }

    private boolean add(String name, List<String> members) {
        boolean isAll = members.getFirst().equals("*");
        Set<String> names = new HashSet<>();
        for (String member : isAll ? members.subList(1, members.size()) : members) {
            if (isAll != member.startsWith("!") || member.equals("!") || member.contains("#")) {
                return false;
            }
            names.add((isAll ? member.substring(1) : member).replaceFirst("^new(?=$|\\()", "<init>"));
        }
        names.remove("-");
        if (name.endsWith(".*")) {
            // Exceptions for a whole package would admit whatever a later version adds to it.
            return (isAll == names.isEmpty())
                    && packages.put(name.substring(0, name.length() - 2), new Members(isAll, names)) == null;
        }
        return classes.put(name, new Members(isAll, names)) == null;
    }

    /** Grows with every change, from 1. */
    int version() {
        return version;
    }

    /** All of it, in order. */
    List<Topic> topics() {
        return List.copyOf(topics);
    }

    /** Whether a class may be named at all. */
    boolean admits(String className) {
        return membersOf(className) != null || (base != null && base.admits(className));
    }

    /** Whether a member may be used, some overload of it at least, given that the class declares it publicly. */
    boolean admits(String className, String member) {
        if (base != null && base.admits(className, member)) {
            return true;
        }
        Members members = membersOf(className);
        return members != null && members.admits(member);
    }

    /** The same for one overload of a method or constructor. */
    boolean admits(String className, String member, MethodTypeDesc type) {
        if (base != null && base.admits(className, member, type)) {
            return true;
        }
        Members members = membersOf(className);
        String overload = member + type.parameterList().stream()
                .map(ClassDesc::displayName)
                .collect(Collectors.joining(",", "(", ")"));
        if (members == null) {
            return false;
        }
        return members.names().contains(overload) ? !members.isAll() : members.admits(member);
    }

    /** What is listed of a class or else of its package; null if neither is listed. */
    private Members membersOf(String className) {
        if (whole.test(className)) {
            return new Members(true, Set.of());
        }
        return classes.getOrDefault(className, packages.get(className.substring(0, Math.max(0, className.lastIndexOf('.')))));
    }

    /** The classes that are listed one by one, with the members that are named, in or out. */
    Map<String, Set<String>> namedMembers() {
        Map<String, Set<String>> named = base == null ? new HashMap<>() : base.namedMembers();
        classes.forEach((name, members) -> named.put(name, members.names()));
        return named;
    }
}
