package dev.assay.grader.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlaySessionTest {
    private final ScriptedRunner code = new ScriptedRunner("fatal");

    @Test
    void theSameMoveGoesForwardAndAnotherOneBranches() throws Exception {
        PlaySession session = code.after("a", "b", "c");
        session.act("go", "", 0);
        assertEquals(List.of(new PageState.Listed("play", 3)), session.act("move", "a", 0).branches());
        assertEquals(
                List.of(new PageState.Listed("play", 3), new PageState.Listed("play 2", 2)),
                session.act("move", "x", 0).branches());

        assertThrows(PlayRefused.class, () -> session.act("rename", "play", 0));
        session.act("rename", "other", 0);
        PageState.Comparison both = session.act("compare", "", 0).comparison();
        assertEquals("other", both.left().name());
        assertEquals(List.of(List.of("x"), List.of("b", "c")), List.of(both.left().moves(), both.right().moves()));
        assertEquals(3, session.act("branch", "", 0).view().lastStep());
    }

    @Test
    void whatIsRefusedChangesNothing() throws Exception {
        PlaySession session = code.after("a");
        PageState before = session.act("look", "", 0);
        for (String move : List.of("impossible", "", "a\nb", "a \"\"\"")) {
            assertThrows(PlayRefused.class, () -> session.act("move", move, 0));
        }
        for (String action : List.of("branch", "compare", "scenario", "save", "fly")) {
            assertThrows(PlayRefused.class, () -> session.act(action, "none", 1));
        }
        assertEquals(before, session.act("look", "", 0));
        assertThrows(PlayRefused.class, () -> code.after("fatal", "a"));
    }

    @Test
    void aSearchContinuesWhereItStoppedAndItsFailureBecomesABranch() throws Exception {
        PlaySession session = code.after("a", "b");
        session.act("search", "", 0);
        assertEquals(0, session.act("go", "", 1).searchedRuns(), "a search belongs to one step");
        assertEquals(10, session.act("search", "", 0).searchedRuns());
        assertEquals(20, session.act("search", "", 0).searchedRuns());
        PageState found = session.act("search", "", 0);
        assertEquals(List.of("a", "x", "fatal"), found.turns().stream().map(Branch.Turn::move).toList());
        assertEquals(List.of(new PageState.Listed("play", 2), new PageState.Listed("failure", 3)), found.branches());
        assertEquals("M1", found.view().run().rule());
        assertThrows(PlayRefused.class, () -> session.act("search", "", 0));
    }

    @Test
    void aScenarioBeginsAtItsBeginningWithItsNotes() throws Exception {
        PageState state = code.after("a").act("scenario", "two", 0);
        assertEquals(List.of(new Branch.Turn("a", "First this."), new Branch.Turn("b", "")), state.turns());
        assertEquals(0, state.view().lastStep());
    }

    @Test
    void newCodeLeadsToTheFirstStepThatDiffersAndNoMoveIsLost() throws Exception {
        PlaySession session = code.after("a", "b", "c");
        assertEquals("With the new code, this session runs exactly as before.", session.codeChanged(new ScriptedRunner("x")));
        assertEquals(
                "With the new code, this session diverges at step 2.",
                session.codeChanged(new ScriptedRunner("b")));
        assertEquals(2, session.act("go", "", 3).view().lastStep());
        session.codeChanged(code);
        assertEquals(3, session.act("go", "", 3).view().lastStep());
    }
}
