package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways to bring a branch's work to main, with the real git. Both have changed the same file. */
@DisabledOnOs(OS.WINDOWS)
class MergeSearchTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | git merge --no-edit work
            true  | edit 1 conflict; git merge --no-edit -X ours work
            true  | squash work; edit first improved
            true  | git cherry-pick main..work
            true  | squash work; on work; echo notes > README; save readme
            true  | on next; edit first improved; squash next
            false | git cherry-pick work~1
            true  | edit 1 conflict; git merge --squash -X ours work; save resolved
            true  | edit 10 conflict; git merge --squash -X ours work; git commit --no-edit
            true  | git merge --squash work; edit first fixed
            false | git cherry-pick work
            false | edit 1 conflict; edit 10 competing
            false | squash work; on work; edit second fixed
            false | edit 1 conflict
            false | squash work; on work; edit 5 more
            false | squash work; on work; echo code > all.zip; save archive
            false | on --orphan alone; edit 1 first; git branch -M work
            """)
    @Tag("slow")
    void findsTheWork(boolean isMerged, String commands, @TempDir Path folder) throws Exception {
        Host host = new Subprocess(Map.of("PATH", System.getenv("PATH")));
        Host.Output made = host.run(List.of("sh", "-ec", """
            cd "$0"
            save() { git add -A; git commit -m "$1"; }
            edit() { sed "s/^$1$/$2/" A.java > new; mv new A.java; save "$2"; }
            on() { git checkout "$@"; }
            squash() { on main; git merge --squash "$1"; save squash; }
            {
                git init -b main; git config user.name Ada; git config user.email ada@example.invalid
                seq 20 > A.java; save start
                on -b work; edit 1 first; edit 10 second; git branch next
                on main; edit 20 other
                %s
            } >&2
            git rev-parse main work next
            """.formatted(commands), folder.toString()), "");
        assertEquals(0, made.exitCode(), made.err());
        List<String> heads = made.out().lines().toList();

        var found = new MergeSearch(host, folder.resolve(".git"), heads).commitsWithWorkOf(heads.subList(1, 3));

        assertEquals(isMerged, found.get(heads.get(1)).contains(heads.getFirst()));
    }
}
