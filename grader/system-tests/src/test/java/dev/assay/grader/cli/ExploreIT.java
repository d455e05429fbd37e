package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.explore.PlayFile;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.trace.TraceJson;
import dev.assay.testing.Await;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code assay explore} as a student uses it, in a browser. Pictures of the page are left in target/explore. */
class ExploreIT {
    private static final long PATIENCE_SECONDS = 240;
    private static final String SECOND_VOTE = "S1 saved a vote for S2 in term 1. It must deny that request";
    private static final String TWO_VOTES = "voted for S0 and, after its restart, for S2 in term 1";

    private static Browser browser;

    @TempDir
    Path folder;

    private Process explorer;

    @BeforeAll
    static void startBrowser() throws Exception {
        Assumptions.assumeTrue(Browser.find().isPresent(), "there is no browser");
        browser = new Browser(Browser.find().orElseThrow());
    }

    @AfterAll
    static void endBrowser() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void endExplorer() throws InterruptedException {
        if (explorer != null) {
            explorer.destroy();
            Await.exit(explorer);
        }
    }

    @Test
    void aFlawedServerIsMadeToVoteTwiceAndIsMendedWhileThePageWatches() throws Exception {
        flawed("raft-election", "ForgetsVoteAtBoot");
        explore("--watch");
        click("timer S0", "timer S2", "deliver S0 S1 RequestVote");
        assertEquals("1", text("#parties .party:nth-child(2) .status mark"), "the new term is marked");
        lookAt("laptop", 1440, 900, "light");
        lookAt("phone", 390, 844, "light");
        browser.screen(1440, 900, "light", "screen");
        click("crash S1", "boot S1", "deliver S2 S1 RequestVote");
        shows("#verdict", SECOND_VOTE);
        press("s");
        shows("#notice", "PlayTest.java");
        replay(1, "REPRODUCED", "assay-out/plays/play.json", ".", "--steps");
        assertTrue(failureOfSavedTest("PlayTest").contains(SECOND_VOTE));

        press("ArrowLeft");
        assertEquals("", text("#verdict"));
        click("lose S2 S1 RequestVote", "cut S0 S1");
        assertEquals("✕", text("#link-1-0"));
        clickOn("[data-action=compare]");
        shows("#comparison", "the same up to step 5");
        clickOn("[data-action=branch]");

        Path server = folder.resolve("src/main/java/raft/RaftServer.java");
        Files.writeString(server, Files.readString(server) + "}");
        await(() -> text("#verdict").contains("RaftServer.java:"));
        Files.writeString(server, Files.readString(StudentProject.REFERENCE.resolve(folder.relativize(server))));
        await(() -> text("#drawing").contains("diverges at step 6"));
        lookAt("new-code", 1440, 900, "dark");
        press("End");
        assertEquals("", text("#verdict"));
        replay(0, "FIXED: no rule is violated. The session differs from the recording from step 6",
                "assay-out/plays/play.json");
    }

    @Test
    void theLastRoomIsSoldTwice() throws Exception {
        flawed("hotel-booking", "LostUpdate");
        explore("hotel-booking");
        click("ask ann holds", "ask bob holds");
        while (!text("#choices").contains("a → store tx commit")) {
            click("pass a");
        }
        lookAt("services", 1440, 900, "light");
        click("hold a");
        press("r");
        click("pass a store tx commit");
        assertEquals("", text("#verdict"));
        press("r");
        shows("#verdict", "the night 2026-02-04 has reserved = 1, but its active reservations add up to 2.");
        lookAt("sold-twice", 1440, 900, "dark");
    }

    @Test
    void aSearchFindsALeaderWithoutAMajorityAndEveryPanelShowsItAsLeader() throws Exception {
        flawed("raft-election", "QuorumNHalf");
        explore("raft-election");
        press("f");
        await(() -> text("#notice").contains("Found a failure"));
        shows("#verdict", "with 1 of 3 votes");
        String name = text("#verdict").replaceFirst(".*?(S\\d) leads.*", "$1");
        shows(".ring .node.leader", name);
        shows(".party[data-name=%s] .status mark".formatted(name), "LEADER");
        shows(".event.failing", "role LEADER");
    }

    @Test
    void aFailureOpensAtItsLastStepAndCanBeTakenOver() throws Exception {
        flawed("raft-election", "NoPersistOnGrant");
        assertEquals(1, new Program(folder).run("check").exitCode());
        Path trace = folder.resolve("assay-out/traces/P6.json");
        explore(trace.toString());
        shows("#verdict", "S0 voted for S1 and, after its restart, for S2 in term 1");
        int eventsInReport = TraceJson.read(Files.readAllBytes(trace)).run().events().size();
        shows("#position", "Step %1$d of %1$d".formatted(eventsInReport));
        shows(".event.failing", "RequestVote from S2");
        press("s");
        assertTrue(failureOfSavedTest("P6Test").contains("S0 voted for S1"));
        press("Home");
        for (int step = 1; step <= eventsInReport; step++) {
            clickOn("#next");
            shows("#position", "Step %d of %d".formatted(step, eventsInReport));
        }
        press("Home");
        clickOn("#choices > button");
        shows("#verdict", "S0 voted for S1");
        shows("#show-branches", "Branches (1)");
        press("ArrowLeft");
        click("timer S0");
        shows("#parties", "CANDIDATE");
        List<String> commands = explorer.descendants().flatMap(one -> one.info().commandLine().stream()).toList();
        assertTrue(commands.toString().contains("public.jar") && !commands.toString().contains("hidden.jar"));

        Files.writeString(trace, Files.readString(trace).replace("\"P6\"", "\"D2\""));
        refused("not a public test", trace.toString());
    }

    @Test
    void aLectureGoesByKeysAndTheCodeIsMeteredAndItsTextsStayTexts() throws Exception {
        StudentProject.in(folder).with("public void timer(String name)", """
                ctx.trace("<img src=x>");
                System.out.println("timer at S" + ctx.self());
                while (ctx.self() == 1) {}
                """);
        explore("--scenario", "two-votes");
        press("PageDown");
        shows(".event.present .output", "timer at S0\n<img src=x>");
        press("ArrowRight");
        press("ArrowRight");
        shows(".lecture .note", "Is the vote on its disk?");
        lookAt("projector", 1920, 1080, "light");
        press("l");
        click("timer S1");
        shows("#verdict", "used up its instruction budget");
        press("Home");
        press("1");
        shows("#parties", "CANDIDATE");
    }

    @Test
    void aSavedSessionOpensWithAllItsBranchesWhereItWasLeft() throws Exception {
        flawed("raft-election", "ForgetsVoteAtBoot");
        explore("raft-election");
        click("timer S0", "timer S2", "deliver S0 S1 RequestVote", "crash S1", "boot S1", "deliver S2 S1 RequestVote");
        press("Home");
        click("timer S1", "crash S0", "boot S0");
        press("ArrowLeft");
        String branches = text("#branch-list");
        press("s");
        shows("#notice", "Saved 2 branches");
        shows("#notice", "assay explore assay-out/plays/play-2.json");
        endExplorer();

        explore("assay-out/plays/play-2.json");
        assertEquals(branches, text("#branch-list"));
        shows("#position", "Step 2 of 3");
        assertEquals("", text("#notice"));
        clickOn("[data-action=branch]");
        shows("#verdict", SECOND_VOTE);
        endExplorer();

        explore("assay-out/plays/play-2.json", StudentProject.REFERENCE.toString());
        shows("#notice", "runs differently than when it was saved: branch \"play\" from step 6 on.");
        replay(0, "one of the file's 2 branches", "assay-out/plays/play-2.json", ".");
    }

    @Test
    void sessionsOfVersions1And2OpenWhole() throws Exception {
        Path resources = Checkout.root().resolve("grader/system-tests/src/test/resources");
        assertOpensWhole(resources.resolve("explore/two-votes-e67db2b1.json"), "v1", StudentProject.REFERENCE);
        endExplorer();

        String archive = resources.resolve("released/9e591da9/traces.zip").toString();
        assertEquals(0, java.util.spi.ToolProvider.findFirst("jar").orElseThrow()
                .run(System.out, System.err, "--extract", "--file", archive, "--dir", folder.toString()));
        assertOpensWhole(resources.resolve("explore/x6-e67db2b1.json"), "v2", folder.resolve("payment-gateway"));
    }

    @Test
    void aSessionOfATestThatHasChangedDoesNotBlameTheCode() throws Exception {
        Path session = Checkout.root().resolve("grader/system-tests/src/test/resources/explore/p23-e67db2b1.json");
        Path reference = Checkout.root().resolve("solutions/rate-limiter/reference");

        Program.Result replay = new Program(folder).run("replay", session.toString(), reference.toString());

        assertEquals(2, replay.exitCode(), replay.out() + replay.err());
        assertTrue(replay.err().contains("test P23 has changed since this session was saved"), replay.err());
    }

    /** Opens a file that an earlier release has written, and saves it again. */
    private void assertOpensWhole(Path file, String version, Path project) throws Exception {
        assertTrue(Files.readString(file).contains("assay/play/" + version));
        PlayFile play = PlayFile.read(Files.readAllBytes(file));
        explore(file.toString(), project.toString());
        shows("#position", "Step %1$d of %1$d".formatted(play.branch().turns().size()));
        assertEquals("", text("#notice"));
        press("s");
        String name = file.getFileName().toString().replace("-e67db2b1", "");
        assertEquals(play, PlayFile.read(Files.readAllBytes(folder.resolve("assay-out/plays").resolve(name))));
    }

    @Test
    void afterALostConnectionThePageCatchesUpAndActsOnNoStateThatItHasNotShown() throws Exception {
        explore("raft-election", StudentProject.REFERENCE.toString());
        click("timer S0");
        setOffline(true);
        try {
            await(() -> text("#notice").contains("keeps trying to reconnect"));
            press("r");
        } finally {
            setOffline(false);
        }
        await(() -> text("#notice").contains("The connection is back"));
        shows("#position", "Step 1 of 1");

        // The first click takes effect, but its answer is lost. The second one waits behind it.
        browser.value("""
                (() => {
                  const original = fetch;
                  window.fetch = (path, options) => {
                    if (path !== 'act') return original(path, options);
                    window.fetch = original;
                    return original(path, options).then(() => Promise.reject(new TypeError('lost')));
                  };
                  document.querySelector('#next').click();
                  document.querySelector('#next').click();
                })()""");
        await(() -> text("#position").contains("Step 2 of 2") && text("#notice").contains("The connection is back"));

        // Another tab moves, and the user clicks twice before the next poll.
        browser.value("""
                (() => {
                  const other = new XMLHttpRequest();
                  other.open('POST', 'act', false);
                  other.send('{"action": "move", "text": "next"}');
                  document.querySelector('#run').click();
                  document.querySelector('#run').click();
                })()""");
        awaitAnswer();
        shows("#notice", "had changed before your last action");
        shows("#position", "Step 3 of 3");
        press("n");
        shows("#position", "Step 4 of 4");
    }

    @Test
    void everyNodesButtonsAreInViewOnALaptopAndARefusalIsInViewOnAPhone() throws Exception {
        explore("raft-election", StudentProject.REFERENCE.toString());
        lookAt("small-laptop", 1280, 800, "light");
        assertInView("button[data-text=\"crash S2\"]");
        browser.screen(390, 844, "light", "screen");
        browser.value("document.querySelector('#move').scrollIntoView()");
        browser.value("document.querySelector('#move').value = 'run -5'");
        clickOn("#typed button");
        shows("#notice", "The move \"run\" needs a whole number from 0 to 600000, not \"-5\".");
        assertInView("#notice .banner");
    }

    @Test
    void whatCannotBePlayedIsSaid() throws Exception {
        refused("no cluster and no services", Checkout.root().resolve("skeletons/consistent-hashing").toString());
        refused("cannot be read", "missing.json");
        Path hotelPlay = Checkout.root().resolve("grader/system-tests/src/test/resources/explore/dies-paying-23966d66.json");
        refused("recorded in the lab hotel-booking", hotelPlay.toString(), StudentProject.REFERENCE.toString());
    }

    // ---------------------------------------------------------------------------------------------------- the program

    private void flawed(String lab, String name) throws Exception {
        for (SourceFile source : Overlay.flawed(Checkout.root(), lab, name).submission().files()) {
            Path file = folder.resolve("src/main/java").resolve(source.path());
            Files.createDirectories(file.getParent());
            Files.writeString(file, source.text());
        }
    }

    private static String[] command(String name, String... arguments) {
        return Stream.concat(Stream.of(name), Stream.of(arguments)).toArray(String[]::new);
    }

    private void explore(String... arguments) throws Exception {
        Program program = new Program(folder);
        explorer = program.start(List.of(), command("explore", arguments));
        await(() -> !explorer.isAlive() || program.outSoFar(explorer).endsWith("\n"));
        assertTrue(explorer.isAlive(), program.errSoFar(explorer));
        browser.screen(1440, 900, "light", "screen");
        browser.open(URI.create(program.outSoFar(explorer).strip()));
        awaitAnswer();
    }

    private void refused(String why, String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(command("explore", arguments));
        assertEquals(2, result.exitCode(), result.err());
        assertTrue(result.err().contains(why), result.err());
    }

    private void replay(int exitCode, String answer, String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(command("replay", arguments));
        assertEquals(exitCode, result.exitCode(), result.err());
        assertTrue(result.out().contains(answer) && !result.out().contains("cannot be printed"), result.out());
    }

    /** Compiles a saved test with the student's code, as an editor would, and runs it. */
    private String failureOfSavedTest(String name) throws Exception {
        Installation stage = new Installation(Path.of(System.getProperty("assay.home")), Optional.empty());
        Lab lab = stage.labFolders().lab("raft-election");
        Path classes = Files.createDirectories(folder.resolve("target"));
        List<Path> path = new ArrayList<>(stage.childJars());
        path.addAll(List.of(lab.contractJar(), lab.publicJar(), classes));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(
                null, null, null, "-proc:none", "-d", classes.toString(),
                "-cp", path.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "-sourcepath", folder.resolve("src/main/java").toString(),
                folder.resolve("src/main/java/raft/Solution.java").toString(),
                folder.resolve("assay-out/plays/" + name + ".java").toString()));
        List<URL> urls = new ArrayList<>();
        for (Path entry : path) {
            urls.add(entry.toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Constructor<?> tests = loader.loadClass("plays." + name).getDeclaredConstructor();
            Method test = tests.getDeclaringClass().getDeclaredMethod("breaksNoRule");
            tests.setAccessible(true);
            test.setAccessible(true);
            return assertThrows(InvocationTargetException.class, () -> test.invoke(tests.newInstance())).getCause()
                    .toString();
        }
    }

    // ------------------------------------------------------------------------------------------------------- the page

    private static void await(Callable<Boolean> holds) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!holds.call()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("it does not happen; the page says: " + text("body"));
            }
            Thread.sleep(40);
        }
    }

    private static void awaitAnswer() throws Exception {
        await(() -> browser.value("document.querySelector('main').ariaBusy").equals("false"));
    }

    private static String text(String selector) throws InterruptedException {
        return browser.value("document.querySelector('%s').textContent".formatted(selector));
    }

    private static void shows(String selector, String words) throws InterruptedException {
        assertTrue(text(selector).contains(words), text("main"));
    }

    private static void assertInView(String selector) throws InterruptedException {
        assertEquals("true", browser.value("""
                (element => {
                  const box = element.getBoundingClientRect();
                  return element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
                })(document.querySelector('%s'))""".formatted(selector)), selector);
    }

    private static void setOffline(boolean isOffline) throws InterruptedException {
        browser.call("Network.emulateNetworkConditions",
                Map.of("offline", isOffline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
    }

    private static void clickOn(String selector) throws Exception {
        browser.value("document.querySelector('%s').click()".formatted(selector));
        awaitAnswer();
    }

    /** Clicks the buttons whose moves begin so. */
    private static void click(String... moves) throws Exception {
        for (String move : moves) {
            clickOn("button[data-text^=\"%s\"]".formatted(move));
        }
    }

    private static void press(String key) throws Exception {
        browser.press(key, "", 0, "");
        awaitAnswer();
    }

    private static void lookAt(String name, int width, int height, String scheme) throws Exception {
        browser.screen(width, height, scheme, "screen");
        Path pictures = Files.createDirectories(Checkout.root().resolve("grader/system-tests/target/explore"));
        Files.write(pictures.resolve(name + ".png"), browser.picture());
        assertEquals(List.of(), browser.told("Runtime.exceptionThrown"));
        String log = browser.told("Log.entryAdded").toString();
        assertTrue(!log.contains("\"level\":\"error\""), "nothing is refused or missing: " + log);
        assertEquals("[]", Axe.violations(browser), name);
        assertEquals("true", browser.value("document.documentElement.scrollWidth <= innerWidth"), name);
    }
}
