package dev.assay.labs.music.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.Work;
import dev.assay.labs.music.Add;
import dev.assay.labs.music.CatalogSearch;
import dev.assay.labs.music.CountedPlay;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.PlayCounter;
import dev.assay.labs.music.PlayEvent;
import dev.assay.labs.music.PlaylistService;
import dev.assay.labs.music.Session;
import dev.assay.labs.music.Song;
import dev.assay.labs.music.testbed.Alphabet;
import dev.assay.labs.music.testbed.PlaylistSite;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Small examples of the rules for shared playlists, the search index and the play counter. */
@Part(id = "P", title = "Public tests")
final class LibraryTest {
    @Test
    @Check(id = "P22", title = "Two devices edit at once, and then read while the replica lags", schedules = 2)
    void concurrentEdits(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                            .withLatency(Latency.millis(5, 6)));
            PlaylistSite site = new PlaylistSite(solution, world, 1, () -> 10_000);
            Client client = new Client(world, 10, 200);
            Session laptop = new Session();
            site.edit(client, new int[] {0}, laptop, "create", List.of(new Add("a", "s1", null)));
            world.runFor(11_000);
            Map<String, Client.Conversation<Long>> edits = new TreeMap<>();
            edits.put(
                    "laptop", site.edit(client, new int[] {0}, laptop, "laptop", List.of(new Add("b", "s2", "gone"))));
            edits.put(
                    "phone",
                    site.edit(client, new int[] {1}, new Session(), "phone", List.of(new Add("c", "s3", null))));
            world.runFor(3_000);
            site.judge(edits);
            site.look(1, laptop, 100);
        });
    }

    @Test
    @Check(id = "P23", title = "Search results are sorted, and follow updates and removals")
    void updates(MusicSolution solution) {
        CatalogSearch search = solution.search(new Alphabet());
        Song hit = new Song("b", "Blue Train", "Trio", 9);
        Song other = new Song("a", "Blues", "Trio", 2);
        search.upsert(other);
        search.upsert(hit);
        Require.equal("search", "The result of a search for 'blu'", List.of(hit, other), search.search("blu", 10, 0));
        Require.equal(
                "search",
                "The result of a search for 'blu' with limit 1 and offset 1",
                List.of(other),
                search.search("blu", 1, 1));
        Require.equal(
                "search",
                "The result of a search for 'blue trio', in which only the last word is a prefix,",
                List.of(hit),
                search.search("blue trio", 10, 0));
        search.upsert(new Song("b", "Red Train", "Trio", 9));
        search.remove("a");
        Require.equal(
                "search",
                "The result of a search for 'blu' after one match was renamed and the other removed",
                List.of(),
                search.search("blu", 10, 0));
    }

    @Test
    @Check(id = "P24", title = "A short track counts once, and a seek adds no time")
    void shortTrack(MusicSolution solution) {
        PlayCounter plays = solution.plays();
        plays.accept(new PlayEvent.Started("p", 1, 0, "u", "s", 20_000));
        Require.equal(
                "plays",
                "accept() for a seek to the end after 4 s of listening",
                Optional.empty(),
                plays.accept(new PlayEvent.Seeked("p", 2, 4_000, 20_000)));
        PlayEvent paused = new PlayEvent.Paused("p", 3, 21_000);
        Require.equal(
                "plays",
                "accept() for a pause after 21 s of listening to a track of 20 s",
                Optional.of(new CountedPlay("p", "u", "s")),
                plays.accept(paused));
        Require.equal("plays", "accept() for an event that arrives twice", Optional.empty(), plays.accept(paused));
        Require.equal(
                "plays",
                "accept() for the end of a play that has already counted",
                Optional.empty(),
                plays.accept(new PlayEvent.Ended("p", 4, 22_000)));
        plays.accept(new PlayEvent.Started("q", 1, 0, "u", "long", 200_000));
        Require.equal(
                "plays",
                "accept() for a pause after exactly 30 s of listening",
                Optional.of(new CountedPlay("q", "u", "long")),
                plays.accept(new PlayEvent.Paused("q", 2, 30_000)));
    }

    @Test
    @Check(id = "P29", title = "A playlist remembers its last fifty edits, oldest first")
    void recentOps(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
            PlaylistSite site = new PlaylistSite(solution, world, 1, () -> 0); // checks every revision
            Client client = new Client(world, 10, 200);
            for (int i = 0; i <= PlaylistService.MOST_RECENT_OPS; i++) {
                String op = "op" + i;
                var edit = site.edit(client, new int[] {0}, new Session(), op, List.of(new Add("i" + i, "s", null)));
                world.runToRest();
                site.judge(Map.of(op, edit));
            }
        });
    }

    @Test
    @Check(id = "P30", title = "A common word does not slow down the search for a rare one")
    void rareWord(MusicSolution solution) {
        for (String query : List.of("love beyo", "beyonce love")) {
            Work few = searchAmong(solution, 60, query);
            Work many = searchAmong(solution, 600, query);
            Require.that(
                    "cost",
                    !few.isCounted() || many.stepsPerStepOf(few) <= 3,
                    "Among ten times as many songs, a search for a rare word cost more than three times as much.",
                    "A search for '" + query + "' finds one song. It took " + few.steps() + " instructions among 60"
                            + " love songs, and " + many.steps() + " among 600. It may take three times as many.");
        }
    }

    private static Work searchAmong(MusicSolution solution, int songs, String query) {
        CatalogSearch search = solution.search(new Alphabet());
        for (int i = 0; i < songs; i++) {
            search.upsert(new Song("s" + i, "Love", i == 0 ? "Beyonce" : "Trio", i));
        }
        search.search(query, 10, 0); // an index may tidy up when it searches
        return Work.of(() -> search.search(query, 10, 0));
    }
}
