package dev.assay.grader.course.people;

import dev.assay.grader.course.model.Identifier;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a person's ids and names in free text. */
public final class Mentions {
    private final Pattern pattern;

    /** Leaves out short numbers, and whatever also identifies another of these people. */
    public Mentions(Person person, ClassList people) {
        Set<String> shared = people.people().stream()
                .filter(other -> !other.id().equals(person.id()))
                .flatMap(Mentions::texts)
                .collect(Collectors.toSet());
        List<String> own = texts(person)
                .filter(text -> text.length() > 1 && !text.matches("\\d{1,3}") && !shared.contains(text))
                .distinct()
                .toList();
        // The id "kim" is not a mention where it is part of another student's "kim-2".
        Stream<String> longer = shared.stream().filter(text -> own.stream().anyMatch(text::contains));
        pattern = Pattern.compile(
                "(?iU)(?<![\\p{L}\\p{N}])(?:%s|(%s))(?![\\p{L}\\p{N}])".formatted(anyOf(longer), anyOf(own.stream())));
    }

    private static String anyOf(Stream<String> texts) {
        return Stream.concat(
                        texts.sorted(Comparator.comparingInt(String::length).reversed())
                                .map(Pattern::quote),
                        Stream.of("(?!)"))
                .collect(Collectors.joining("|"));
    }

    private static Stream<String> texts(Person person) {
        Stream<String> names = person.accounts().stream()
                .map(Account::fullName)
                .flatMap(name -> Stream.of(name, name.replaceFirst("^(.+) (\\S+)$", "$2, $1"), name.replace(' ', '_')));
        return Stream.concat(person.identifiers().stream().map(Identifier::value), names)
                .map(text -> text.toLowerCase(Locale.ROOT));
    }

    /** Whether a text mentions the person. */
    public boolean areIn(String text) {
        return pattern.matcher(text).results().anyMatch(match -> match.group(1) != null);
    }

    /** A text in which each mention is replaced. */
    public String replaceIn(String text, String replacement) {
        return pattern.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(match.group(1) == null ? match.group() : replacement));
    }
}
