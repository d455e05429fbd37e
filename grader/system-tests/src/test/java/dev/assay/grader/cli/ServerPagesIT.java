package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import dev.assay.grader.input.io.Bundle;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Uses the pages of a real {@code assay serve} in Chromium. {@code -Dassay.pictures=DIR} saves screenshots. */
@EnabledOnOs(OS.LINUX)
final class ServerPagesIT {
    private static final String MARKUP = "<img class=planted src=x onerror=planted=1>";
    private static final String UPLOAD = "document.querySelector('#upload button').click()";

    private static final String COURSE = """
            {"schema": "assay/course/v1", "title": "CS 1", "timeZone": "America/New_York", "packs": ["my-labs"],
             "classList": ["class.csv"], "late": {"percentPerDay": 10, "freeDays": 2},
             "server": {"staff": [{"id": "prof", "role": "instructor"}, {"id": "ta", "role": "marker"}]},
             "labs": {"fines": {"title": "Fines", "due": "2099-10-06 23:59", "maxPoints": 20},
                      "warm-up": {"lab": "fines", "title": "Warm-up", "due": "2020-09-06 23:59", "maxPoints": 30,
                                  "testPoints": 20, "items": {"design": {"max": 10}}, "requestsUntil": "2099-12-01 12:00"}}}
            """;

    @TempDir
    private Path temporary;

    private Path course;
    private RunningServer server;
    private Browser browser;

    @AfterEach
    void stop() throws Exception {
        try (Browser _ = browser) {
            if (server != null) {
                server.kill();
            }
        }
    }

    @Test
    void aStudentUploadsStaffMarkAndNoMarkupRuns() throws Exception {
        Optional<Path> chromium = Browser.find();
        assumeTrue(chromium.isPresent(), "there is no Chromium");
        serve();
        browser = new Browser(chromium.get());
        signIn("ada");
        assertTrue(text("main").contains(MARKUP), "the student's name");
        look("home");

        browser.leave("document.querySelector('a[href=\"/labs/fines\"]').click()");
        choose("notes.txt", "not Java");
        browser.value(UPLOAD);
        awaitText("#problem", "only .java files");
        uploadsAfterTheSessionHasEnded();
        seesTheResultWithoutReloading();
        seesACompileError();

        open("/labs/fines");
        assertEquals("2", browser.value("document.querySelectorAll('#attempts tbody tr').length"));
        look("assignment");
        open("/labs/warm-up");
        assertEquals("true", browser.value("document.querySelector('#upload [name=late]').required"));
        server.signIn("ada");
        server.pageWith("/site/fines.html", "Fines");
        open("/site/fines.html");
        assertEquals("false", browser.value("document.querySelector('.search').hidden"), "the site's script runs");
        assertEquals("/", browser.value("document.querySelector('.kicker a').pathname"));

        signIn("prof");
        open("/labs/fines");
        look("instructor");

        uploadsWorkToMark();
        marksWithoutReloading();
        settlesAConflictAndOutlastsTheSession();
        publishesAndAnswersARequest();
    }

    private void uploadsWorkToMark() throws Exception {
        signIn("ada");
        open("/labs/warm-up");
        String answer = """
                # Why integers
                Cents are **exact**. %1$s [more](javascript:planted=1)

                ![steps](steps.svg)
                """.formatted(MARKUP);
        String picture = """
                <svg xmlns="http://www.w3.org/2000/svg" width="160" height="40" onload="top.planted=1">
                <path d="M0 38H40V26H80V14H120V2H160" fill="none" stroke="teal" stroke-width="3"/></svg>""";
        choose(
                "work.zip",
                new Bundle()
                        .add("src/main/java/Fines.java", """
                        /** The fine for a late book. */
                        public class Fines {
                            public static int cents(int days) {
                                int x = days * 25;
                                return Math.min(x, 1000);
                            }
                        }
                        // %s
                        """.formatted(MARKUP))
                        .add("src/design/answer.md", answer)
                        .add("src/design/steps.svg", picture)
                        .add("src/design/%s.pdf".formatted(MARKUP), "%PDF")
                        .zipped());
        browser.value("document.querySelector('#upload [name=late]').checked = true");
        browser.leave(UPLOAD);
        awaitText("#result", "points");
        server.pageWith("/labs/warm-up", "Counts");
    }

    private void marksWithoutReloading() throws Exception {
        signIn("ta");
        open("/marking/warm-up");
        look("roster");
        browser.leave("document.querySelector('#next button').click()");
        browser.value("window.samePage = true");
        assertEquals("exact", text(".answer strong"));
        assertTrue(text(".answer").contains(MARKUP + " more [javascript:planted=1]"), text(".answer"));
        await("document.querySelector('.answer img').decode()");
        assertEquals("160", browser.value("document.querySelector('.answer img').naturalWidth"));

        browser.value("[0, 1].forEach(() => document.querySelectorAll('.row code')[3].click())");
        type("Name this after what it counts. " + MARKUP);
        awaitText(".row .saved", "Saved");
        browser.value("document.querySelectorAll('.row code')[4].click()");
        browser.value("""
                (select => [select.selectedIndex = 1, select.dispatchEvent(new Event('change', {bubbles: true}))])(
                    document.activeElement.parentElement.querySelector('select'))""");
        browser.value("document.querySelector('.item input').focus()");
        type("7,5");
        awaitText("#state", "Marked");
        assertEquals("true", browser.value("window.samePage"));
        look("marking");

        browser.leave("document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: 'n', bubbles: true}))");
        assertTrue(text("#progress").startsWith("1 of 1"), text("main"));
    }

    private void settlesAConflictAndOutlastsTheSession() throws Exception {
        open("/marking/warm-up/ada");
        assertEquals("2", browser.value("document.querySelectorAll('.row .note').length"));
        await("""
                fetch(location.pathname + '/points', {method: 'POST', body: new URLSearchParams({item: 'design', value: 6,
                    seen: document.querySelector('.item').dataset.seen, work: marking.dataset.work,
                    _token: document.querySelector('[name=_token]').value})})""");
        browser.value("document.querySelector('.item input').select()");
        type("8");
        awaitText(".item", "has saved another version");
        assertEquals(
                "6,8", browser.value("[document.querySelector('.theirs').textContent, document.activeElement.value]"));
        look("conflict");

        browser.call("Network.clearBrowserCookies", Map.of());
        browser.value("document.querySelector('[data-keep=mine]').click()");
        awaitText(".item .problem", "Your session has ended");
        run("class", "invite", "--student", "prof", "--out", "again.csv");
        await("fetch('/sign-in', {method: 'POST', body: new URLSearchParams({link: '%s'})})"
                .formatted(link("again.csv", "prof")));
        awaitText(".item .problem", "from an earlier session");
        JsonElement instructor = browser.call("Storage.getCookies", Map.of()).get("cookies");
        browser.call("Network.clearBrowserCookies", Map.of());
        run("class", "invite", "--student", "ta", "--out", "again.csv");
        await("fetch('/sign-in', {method: 'POST', body: new URLSearchParams({link: '%s'})})"
                .formatted(link("again.csv", "ta")));
        awaitText(".item .saved", "Saved");
        browser.call("Storage.setCookies", Map.of("cookies", instructor));
    }

    private void publishesAndAnswersARequest() throws Exception {
        JsonElement instructor = browser.call("Storage.getCookies", Map.of()).get("cookies");
        open("/staff");
        browser.leave("[0, 1].forEach(() => document.querySelector('.publish button').click())");
        assertTrue(text("#outcome").contains("the marks of warm-up are published"), text("main"));

        // Signing in would otherwise end the instructor's session.
        browser.call("Network.clearBrowserCookies", Map.of());
        signIn("ada");
        open("/labs/warm-up/review");
        assertTrue(text(".said").endsWith(MARKUP));
        assertEquals("2", browser.value("document.querySelectorAll('.said').length"));
        lookWithoutScripts("review");
        open("/labs/warm-up");
        assertTrue(text("main").contains("an upload needs an extension"), text("main"));
        browser.value(
                "[ask.open = true, subject.value = 'item:design', document.getElementById('request-text').focus()]");
        type("Please read my picture. " + MARKUP);
        look("request");
        browser.leave("document.querySelector('#ask button').click()");

        browser.call("Storage.setCookies", Map.of("cookies", instructor));
        open("/staff");
        look("staff");
        browser.leave("document.querySelector('.request a').click()");
        look("answering");
        browser.value(
                "[document.querySelector('.request [name=points]').value = 9, document.querySelector('.request textarea').focus()]");
        type("Agreed.");
        assertTrue(text(".request").contains("Now 8 of 10"), text(".request"));
        browser.leave("document.querySelector('.request button').click()");
        open("/staff/labs/warm-up/students/ada");
        assertTrue(text("#steps").contains("points for design: 9"), text("main"));
        browser.value("document.querySelector('.correct').open = true");
        look("grade");
    }

    private void type(String text) throws Exception {
        browser.call("Input.insertText", Map.of("text", text));
    }

    private void serve() throws Exception {
        Path make = Path.of(System.getProperty("assay.root"), "docs/tutorials/sample-course/make");
        new Shell(temporary).run(0, "sh '%s' course".formatted(make));
        course = temporary.resolve("course");
        Files.writeString(course.resolve("class.csv"), "id,name,email\nada,Ada %s,ada@example.org\n".formatted(MARKUP));
        run("new-lab", "fines", "--from", "fines", "--dir", "my-labs", "--hidden", "Grading*");
        Files.writeString(course.resolve("course.json"), COURSE);
        server = new RunningServer(course);
        server.awaitReady();
        run("class", "invite", "--out", "links.csv");
    }

    /** The chosen file outlasts a sign-in in another tab, and a double click makes one attempt. */
    private void uploadsAfterTheSessionHasEnded() throws Exception {
        choose("Fines.java", """
                public class Fines {
                    public static int cents(int days) { throw new IllegalStateException("%s"); }
                }
                """.formatted(MARKUP));
        browser.call("Network.clearBrowserCookies", Map.of());
        browser.value(UPLOAD);
        awaitText("#problem", "Your session has ended");
        await("fetch('/sign-in', {method: 'POST', body: new URLSearchParams({link: '%s'})})".formatted(link("ada")));
        browser.leave("[%s, %s]".formatted(UPLOAD, UPLOAD));
        assertTrue(text("#receipt").contains("The upload is stored."), text("main"));
    }

    private void seesTheResultWithoutReloading() throws Exception {
        browser.value("window.samePage = true");
        awaitText("#result", "0 of 20 points");
        assertEquals("true", browser.value("window.samePage"));
        assertTrue(text("#result").contains(MARKUP), "the exception's message in " + text("#result"));
        look("result");

        browser.leave("document.querySelector('#result a').click()");
        assertEquals("null", browser.value("window.origin"), "the report is sandboxed");
        assertTrue(text("body").contains(MARKUP));
        assertNothingPlanted();
    }

    private void seesACompileError() throws Exception {
        open("/labs/fines");
        choose(MARKUP + ".java", "class Broken { %s }".formatted(MARKUP));
        browser.leave(UPLOAD);
        awaitText("#result", "Cannot be graded");
        look("compile-error");
    }

    private void signIn(String id) throws Exception {
        browser.open(URI.create(link(id)));
        browser.leave("document.querySelector('#sign-in button').click()");
    }

    private String link(String id) throws Exception {
        return link("links.csv", id);
    }

    private String link(String file, String id) throws Exception {
        return Files.readAllLines(course.resolve(file)).stream()
                .filter(row -> row.startsWith(id + ","))
                .map(row -> row.substring(row.indexOf("http://")))
                .findFirst()
                .orElseThrow();
    }

    /** Chooses a file in the upload form. */
    private void choose(String name, String content) throws Exception {
        choose(name, content.getBytes(UTF_8));
    }

    private void choose(String name, byte[] content) throws Exception {
        String file = Files.write(temporary.resolve(name), content).toString();
        String field = browser.call("Runtime.evaluate", Map.of("expression", "document.getElementById('files')"))
                .getAsJsonObject("result")
                .get("objectId")
                .getAsString();
        browser.call("DOM.setFileInputFiles", Map.of("files", List.of(file), "objectId", field));
    }

    /** Checks a page on a laptop in light colours, and on a phone in dark ones. */
    private void look(String name) throws Exception {
        lookWithoutScripts(name);
        assertEquals("[]", Axe.violations(browser), name);
    }

    /** The check of accessibility is a script, which cannot run in a sandboxed page. */
    private void lookWithoutScripts(String name) throws Exception {
        assertNothingPlanted();
        for (int width : List.of(1200, 360)) {
            browser.screen(width, 700, width == 360 ? "dark" : "light", "screen");
            String pictures = System.getProperty("assay.pictures");
            if (pictures != null) {
                Files.write(Path.of(pictures, "%s-%d.png".formatted(name, width)), browser.picture());
            }
            assertEquals("false", browser.value("document.documentElement.scrollWidth > innerWidth"), name);
        }
    }

    private void assertNothingPlanted() throws Exception {
        assertEquals("0,undefined", browser.value("[document.querySelectorAll('.planted').length, typeof planted]"));
        assertEquals(List.of(), browser.told("Runtime.exceptionThrown"));
    }

    private void open(String path) throws Exception {
        browser.open(URI.create(server.url() + path));
    }

    private String text(String selector) throws Exception {
        return browser.value("document.querySelector('%s').textContent".formatted(selector));
    }

    private void awaitText(String selector, String text) throws Exception {
        await("""
                new Promise((done) => {
                  const check = () => document.querySelector('%s').textContent.includes(%s) && done();
                  new MutationObserver(check).observe(document.body, {subtree: true, childList: true});
                  setTimeout(done, 100_000);
                  check();
                })""".formatted(selector, new Gson().toJson(text)));
        assertTrue(text(selector).contains(text), text("main"));
    }

    private void await(String promise) throws Exception {
        browser.call("Runtime.evaluate", Map.of("expression", promise, "awaitPromise", true));
    }

    private void run(String... arguments) throws Exception {
        Program.Result result = new Program(course).run(arguments);
        assertEquals(0, result.exitCode(), result.toString());
    }
}
