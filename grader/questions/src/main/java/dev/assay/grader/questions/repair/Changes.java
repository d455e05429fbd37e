package dev.assay.grader.questions.repair;

import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.questions.repair.Declarations.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The methods and fields that a student has edited or added, each of which can be undone on its own. New classes and
 * imports always stay, because they do nothing until changed code uses them.
 *
 * @param lost the declarations whose change cannot be undone: a deleted or renamed member or class, an edited signature,
 *     or a class with another header or other enum constants
 */
record Changes(List<SourceFile> returned, List<Change> all, List<String> lost) {
    /** @param issued the member's text in the exam paper; empty if the student has added it */
    record Change(Member member, Optional<String> issued) {}

    static Changes between(List<SourceFile> issued, List<SourceFile> returned) {
        Declarations before = Declarations.of(issued);
        Declarations after = Declarations.of(returned);
        List<Change> all = new ArrayList<>();
        after.members().forEach((key, member) -> {
            Optional<String> old =
                    Optional.ofNullable(before.members().get(key)).map(Member::text);
            boolean isSame = old.isPresent() && Words.tokens(old.get()).equals(Words.tokens(member.text()));
            if (!isSame && before.frames().containsKey(key.type())) {
                all.add(new Change(member, old));
            }
        });
        List<String> lost = new ArrayList<>();
        before.frames().forEach((type, frame) -> {
            if (!frame.equals(after.frames().get(type))) {
                lost.add(type.substring(type.lastIndexOf('.') + 1));
            }
        });
        before.members().forEach((key, member) -> {
            if (!after.members().containsKey(key)) {
                lost.add(member.label());
            }
        });
        return new Changes(returned, List.copyOf(all), List.copyOf(lost));
    }

    /** Whether undoing all changes gives the issued program. */
    boolean isComplete() {
        return lost.isEmpty();
    }

    /** The returned program with all other changes undone. */
    List<SourceFile> keeping(Collection<Change> kept) {
        return rewritten(change -> kept.contains(change) ? change.member.text() : change.issued.orElse(""));
    }

    /** The program with another text for one member, and with the other edits undone. Added members stay. */
    List<SourceFile> withOnly(Change edited, String text) {
        return rewritten(change -> change.equals(edited) ? text : change.issued.orElse(change.member.text()));
    }

    private List<SourceFile> rewritten(Function<Change, String> newText) {
        List<SourceFile> files = new ArrayList<>();
        for (SourceFile file : returned) {
            StringBuilder text = new StringBuilder(file.text());
            all.stream()
                    .filter(change -> change.member.file().equals(file.path()))
                    .sorted(Comparator.comparingInt(change -> -change.member.start()))
                    .forEach(change -> text.replace(change.member.start(), change.member.end(), newText.apply(change)));
            files.add(SourceFile.of(file.path(), text.toString()));
        }
        return files;
    }
}
