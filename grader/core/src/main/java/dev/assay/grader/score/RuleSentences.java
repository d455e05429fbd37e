package dev.assay.grader.score;

import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sentences about broken rules without the values in them. A value can have been chosen by student code that knows the
 * hidden input; the words around it were written by the lab's author. They stand in the classes of the lab's tests, as
 * constants with holes, so what a sentence says in general can be told from what it says this time:
 *
 * <pre>
 * After 24 calls the owner of "k-17" must be n2, but is n5.
 * After … calls the owner of "…" must be …, but is ….
 * </pre>
 */
public final class RuleSentences {
    /** In place of a value. */
    static final String VALUE = "…";

    /** Where the compiler leaves room for a value in a text; and what {@link String#format} takes for one. */
    private static final Pattern HOLE =
            Pattern.compile("[\\u0001\\u0002]|%[-#+0,(]*[0-9]*(?:\\.[0-9]+)?[dsxXfcb]");

    /** A text with fewer letters says nothing: it would fit anything. One that begins with words fits less. */
    private static final int FEWEST_LETTERS = 8;
    private static final int FEWEST_LETTERS_AFTER_WORDS = 5;
    private static final int FEWEST_LETTERS_OF_FRAMES = 4;

    /** A sentence, and in brackets behind it what went wrong around the student's code when the rule was broken. */
    private static final Pattern REMARK = Pattern.compile("(.*\\.) \\(([^()]+)\\)", Pattern.DOTALL);

    /** How the simulator begins a sentence about misuse; the rest of it is the last value. */
    private static final String MISUSE = "S\u0001 \u0001";

    /**
     * A sentence, or a part of one, as its author wrote it.
     *
     * @param words what stands between the values; the first and the last can be empty
     * @param inner the number of the value that is words of an author's too, from 1; 0 if none is
     * @param letters how many letters there are between the values
     */
    private record Template(List<String> words, int inner, int letters) implements Comparable<Template> {
        private static final Comparator<Template> LONGEST_FIRST = Comparator.comparingInt(Template::letters)
                .reversed()
                .thenComparing(template -> String.join("\0", template.words))
                .thenComparing(Template::inner);

        static Template of(String constant, int inner) {
            List<String> words = List.of(HOLE.split(constant, -1));
            int letters = 0;
            for (String word : words) {
                letters += (int) word.chars().filter(Character::isLetter).count();
            }
            return new Template(words, inner, letters);
        }

        @Override
        public int compareTo(Template other) {
            return LONGEST_FIRST.compare(this, other);
        }
    }

    private final List<Path> tests;
    private final List<Path> frames;
    /** Null until somebody asks. */
    private List<Template> templates;

    /**
     * What tests can say; it is read when it is first needed.
     *
     * @param tests the jars of a lab's tests and testbed, and of the simulator; one that is not there says nothing
     * @param frames the jar of who puts sentences together for labs: what it begins with a value, it begins with a lab's
     *     words
     */
    RuleSentences(List<Path> tests, List<Path> frames) {
        this.tests = List.copyOf(tests);
        this.frames = List.copyOf(frames);
    }

    /** Where the tests are not at hand: nothing is known to be theirs. */
    public static RuleSentences none() {
        return new RuleSentences(List.of(), List.of());
    }

    /** What the tests of a lab can say. */
    public static RuleSentences of(Lab lab, Installation program) {
        Map<Boolean, List<Path>> jars = program.childJars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("assay-"))
                .collect(Collectors.partitioningBy(jar -> jar.getFileName().toString().startsWith("assay-exam")));
        return new RuleSentences(
                Stream.concat(Stream.of(lab.hiddenJar(), lab.publicJar()), jars.get(false).stream()).toList(),
                jars.get(true));
    }

    private List<Template> read() {
        TreeSet<Template> all = new TreeSet<>();
        for (String constant : constants(tests)) {
            all.add(Template.of(constant, 0));
        }
        all.removeIf(template -> template.letters()
                < (template.words().getFirst().isEmpty() ? FEWEST_LETTERS : FEWEST_LETTERS_AFTER_WORDS));
        for (String constant : constants(frames)) {
            Template template = Template.of(constant, 1);
            if (template.words().getFirst().isEmpty() && template.letters() >= FEWEST_LETTERS_OF_FRAMES) {
                all.add(template);
            } else if (template.letters() >= FEWEST_LETTERS) {
                all.add(Template.of(constant, 0));
            }
        }
        all.add(Template.of(MISUSE, 2));
        return List.copyOf(all);
    }

    private static Set<String> constants(List<Path> jars) {
        Set<String> constants = new TreeSet<>();
        for (Path jar : jars) {
            if (!Files.exists(jar)) {
                continue;
            }
            try (JarFile file = new JarFile(jar.toFile())) {
                for (JarEntry entry : file.stream().filter(one -> one.getName().endsWith(".class")).toList()) {
                    try (InputStream in = file.getInputStream(entry)) {
                        for (PoolEntry constant : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
                            if (constant instanceof StringEntry text) {
                                constants.add(text.stringValue());
                            }
                        }
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException("%s cannot be read".formatted(jar), e);
            }
        }
        return constants;
    }

    /** What a sentence says whatever the values are; empty if nobody is known to have written it. */
    public synchronized Optional<String> general(String sentence) {
        if (templates == null) {
            templates = read();
        }
        Matcher remark = REMARK.matcher(sentence);
        return remark.matches()
                ? whole(remark.group(1))
                        .map(said -> said + whole(remark.group(2)).map(" (%s)"::formatted).orElse(""))
                        .or(() -> whole(sentence))
                : whole(sentence);
    }

    private Optional<String> whole(String sentence) {
        return first(1, sentence, true) // about what the lab's words say it is about
                .or(() -> first(2, sentence, true))
                .or(() -> first(0, sentence, false))
                .or(() -> first(2, sentence, false))
                .or(() -> first(1, sentence, false));
    }

    private Optional<String> first(int inner, String sentence, boolean hasWordsInside) {
        return templates.stream()
                .filter(template -> template.inner() == inner)
                .flatMap(template -> fitted(template, sentence, hasWordsInside).stream())
                .findFirst();
    }

    private Optional<String> fitted(Template template, String sentence, boolean hasWordsInside) {
        List<String> words = template.words();
        int last = words.size() - 1;
        if (last == 0) {
            return sentence.equals(words.getFirst()) ? Optional.of(sentence) : Optional.empty();
        }
        int end = sentence.length() - words.getLast().length();
        int at = words.getFirst().length();
        if (!sentence.startsWith(words.getFirst()) || !sentence.endsWith(words.getLast()) || end < at) {
            return Optional.empty();
        }
        StringBuilder general = new StringBuilder(words.getFirst());
        for (int value = 1; value <= last; value++) {
            String next = words.get(value);
            int to = value == last ? end : sentence.indexOf(next, at);
            if (to < at || to + next.length() > (value == last ? sentence.length() : end)) {
                return Optional.empty();
            }
            String inside = sentence.substring(at, to);
            Optional<String> authors = value == template.inner()
                    ? first(0, inside, false).filter(text -> template.inner() == 1 || !text.startsWith(VALUE))
                    : Optional.empty();
            if (value == template.inner() && hasWordsInside && authors.isEmpty()) {
                return Optional.empty();
            }
            general.append(authors.orElse(VALUE)).append(next);
            at = to + next.length();
        }
        return Optional.of(general.toString().replaceAll(VALUE + "{2,}", VALUE));
    }
}
