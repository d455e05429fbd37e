package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.github.BranchHistory.Move;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Renaming the default branch loses no push, and other branches do not count. */
class BranchHistoryTest {
    /** Each move is "ref before after second", and each result "commit@second". */
    private static List<String> history(String ref, String head, String... moves) {
        List<Move> all = Stream.of(moves)
                .map(move -> move.split(" ", -1))
                .map(words ->
                        new Move(words[0], words[1], words[2], Instant.ofEpochSecond(Long.parseLong(words[3])), ""))
                .toList();
        return BranchHistory.of(all, ref, Optional.of(head)).stream()
                .map(push -> push.after() + "@" + push.time().getEpochSecond())
                .toList();
    }

    @Test
    void followsARenameThatLeftNoRecord() {
        assertEquals(List.of("a@1", "b@2"), history("trunk", "b", "main 0 a 1", "main a b 2"));
        assertEquals(List.of("a@1", "b@2", "c@3"), history("trunk", "c", "main 0 a 1", "main a b 2", "trunk b c 3"));
    }

    @Test
    void followsRenamesThatAreRecordedAsADeletionAndACreation() {
        assertEquals(
                List.of("a@1", "a@2", "b@3", "b@4"),
                history("z", "b", "x 0 a 1", "x a 0 2", "y 0 a 2", "y a b 3", "z 0 b 4", "y b 0 4"));
    }

    @Test
    void countsWorkOnAnotherBranchOnlyWhenItIsMerged() {
        assertEquals(
                List.of("a@1", "b@9"), history("main", "b", "main 0 a 1", "idle 0 a 2", "work 0 b 3", "main a b 9"));
    }
}
