package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static dev.assay.grader.server.TestClient.location;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.serving.ServedFixture;
import dev.assay.grader.course.store.History;
import dev.assay.grader.input.io.Bundle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The staff's pages, used through their own forms. */
@Tag("slow")
class StaffPagesTest {
    private static final String GRADE = "/staff/labs/kv/students/ada";

    private TestServer web;
    private TestClient prof;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        web = new TestServer(folder);
        prof = web.browser("prof");
    }

    @AfterEach
    void stop() {
        web.close();
    }

    /** Sends a form twice, as a double click does, and returns the page that follows. */
    private Document send(Element form, Map<String, String> entered) {
        Map<String, String> fields = new HashMap<>(entered);
        form.select("input[type=hidden]").forEach(one -> fields.put(one.attr("name"), one.val()));
        String next = location(prof.post(form.attr("action"), fields));
        assertEquals(next, location(prof.post(form.attr("action"), fields)));
        return prof.page(next);
    }

    private void passDeadline() {
        web.course.setTime(ServedFixture.DUE.plus(Duration.ofHours(1)));
        web.course.settle();
    }

    @Test
    void anInstructorCorrectsRetimesWithdrawsAndUndoesOnTheAssignmentsScale() throws Exception {
        web.course.configure("", ", 'maxPoints': 50");
        web.course.upload("ada", zip(80));
        web.course.setTime(ServedFixture.DUE.plus(Duration.ofDays(2)));
        web.course.settle();

        Document page =
                send(prof.page(GRADE).expectFirst(".correct form"), Map.of("points", "45", "reason", "Unfair."));
        assertEquals("45 of 50 points", page.select("#grade").text());
        page = send(page.expectFirst(".retime form"), Map.of("time", "2020-10-11T10:00", "reason", "Backdated."));
        assertEquals("40.5 of 50 points", page.select("#grade").text());
        page = send(page.expectFirst(".withdraw form"), Map.of("reason", "Copied."));
        assertTrue(page.select(".attempt").text().contains("Withdrawn"));
        page = send(page.expectFirst("#outcome form"), Map.of());

        assertEquals("40.5 of 50 points", page.select("#grade").text());
        History history = web.course.course().gradebook().history();
        assertEquals(4, history.entries().size());
        assertEquals(Optional.of("prof"), history.authorOf(history.entries().getLast()));
    }

    @Test
    void oneUndoRevertsADecisionForAWholeGroup() throws Exception {
        web.course.write("groups.csv", "id,group\nada,one\nbo,one\n");
        web.course.configure("", ", 'groups': 'groups.csv'");
        web.course.upload("ada", zip(80));
        passDeadline();
        send(prof.page(GRADE).expectFirst(".withdraw form"), Map.of("reason", "Copied.", "group", "true"));

        send(prof.page(GRADE).expectFirst(".action form"), Map.of());
        for (String student : List.of("ada", "bo")) {
            assertEquals(
                    "80 of 100 points",
                    prof.page("/staff/labs/kv/students/" + student)
                            .select("#grade")
                            .text());
        }
    }

    @Test
    void aFormWithoutAValueRemovesNoMark() {
        web.course.upload("ada", zip(80));
        web.course.settle();
        String work = prof.page("/marking/kv/ada").expectFirst("#marking").attr("data-work");
        Map<String, String> fields = Map.of("work", work, "id", "first", "line", "0", "seen", "0");

        assertEquals(400, prof.post("/marking/kv/ada/comments", fields).statusCode());
    }

    @Test
    void aProblemShowsItsRangeAndCanBeAcceptedForOneStudent() {
        web.course.upload("ada", zip("broken"));
        web.course.upload("bo", zip("also broken"));
        web.course.settle();
        assertEquals(1, prof.page("/staff").select("#quiet").size());
        passDeadline();

        Document page = prof.page("/staff");
        assertTrue(page.expectFirst(".case").text().contains("up to 100"), page.text());
        assertEquals(GRADE, page.expectFirst(".case a").attr("href"));
        Element form = page.expectFirst(".case form");
        assertEquals(
                400, prof.post(form.attr("action"), Map.of("student", "ada")).statusCode());
        page = send(form, Map.of("reason", "Nothing to repair."));

        assertEquals(
                List.of("/staff/labs/kv/students/bo"), page.select(".case a").eachAttr("href"));
        assertEquals(
                1,
                send(page.expectFirst(".accept form"), Map.of("reason", "Nor here."))
                        .select("#quiet")
                        .size());
    }

    @Test
    void aLargeProjectFoldsItsFilesAndAnOddIdHasAnAddress() throws Exception {
        web.course.write("class.csv", "id,name\nada,Ada\n../a%2F b,Odd\n");
        web.course.configure("", "");
        Bundle project = new Bundle().add("src/main/java/kv/A.java", "package kv;\nclass Solution { int points = 5; }");
        for (int i = 0; i < 30; i++) {
            project.add(
                    "src/main/java/kv/F%02d.java".formatted(i),
                    "package kv;\nclass F%02d {%s}".formatted(i, "\n".repeat(98)));
        }
        web.course.upload("../a%2F b", project.zipped());
        web.course.settle();

        String address = prof.page("/marking/kv")
                .expectFirst("#students a:contains(Odd)")
                .attr("href");
        Document page = prof.page(address);
        assertEquals(11, page.select(".file:not([open])").size());
        String folded = page.expectFirst(".file:not([open])").attr("data-load");
        assertEquals(100, prof.page(folded).select(".row").size());
        assertEquals(409, prof.get(folded + "?work=other").statusCode());
    }
}
