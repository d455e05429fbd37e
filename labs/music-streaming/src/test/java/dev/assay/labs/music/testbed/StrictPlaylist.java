package dev.assay.labs.music.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.music.Segment;
import dev.assay.labs.music.Variant;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads playlists of HTTP Live Streaming, and complains about all that a player could stumble over (RFC 8216, sections
 * 4.1 to 4.3).
 */
public final class StrictPlaylist {
    private static final Pattern TARGET = Pattern.compile("#EXT-X-TARGETDURATION:([0-9]{1,10})");
    private static final Pattern EXTINF = Pattern.compile("#EXTINF:([0-9]+)\\.([0-9]{6}),");
    private static final Pattern STREAM = Pattern
            .compile("#EXT-X-STREAM-INF:BANDWIDTH=([0-9]+),CODECS=\"([^\"\\r\\n]*)\"");

    private final String text;
    private final List<String> lines;
    private int at;

    /**
     * A media playlist.
     *
     * @param targetSeconds the target duration
     */
    public record Media(long targetSeconds, List<Segment> segments) {}

    private StrictPlaylist(String text) {
        if (text == null || !text.endsWith("\n")) {
            throw Violation.of("playlist",
                    "A playlist did not end with a line break.",
                    "A playlist must end with a line break: " + shown(text));
        }
        this.text = text;
        this.lines = List.of(text.substring(0, text.length() - 1).split("\n", -1));
    }

    /** Reads a media playlist. */
    public static Media media(String text) {
        StrictPlaylist playlist = new StrictPlaylist(text);
        playlist.line("The first line of a playlist", "#EXTM3U");
        playlist.line("The second line of a media playlist", "#EXT-X-VERSION:3");
        long target = playlist.targetSeconds();
        playlist.line("The line after the target duration", "#EXT-X-PLAYLIST-TYPE:VOD");
        playlist.line("The line after the type of a media playlist", "#EXT-X-MEDIA-SEQUENCE:0");
        List<Segment> segments = new ArrayList<>();
        while (playlist.at < playlist.lines.size() - 1) {
            Matcher duration = playlist.match(EXTINF, "The line of a duration, with six decimals and a comma,",
                    "a line like #EXTINF:5.990748,");
            long micros = Long.parseLong(duration.group(1)) * 1_000_000 + Long.parseLong(duration.group(2));
            segments.add(new Segment(playlist.uri(), micros));
            if ((micros + 500_000) / 1_000_000 > target) {
                throw Violation.of("playlist",
                        "The target duration was less than a segment's duration rounded to whole seconds.",
                        "A target duration of " + target + " s is less than a segment of "
                        + micros + " us rounds to.");
            }
        }
        playlist.line("The last line of a media playlist", "#EXT-X-ENDLIST");
        playlist.end();
        if (segments.isEmpty()) {
            throw Violation.of("playlist", "A media playlist must list at least one segment, but has none.");
        }
        return new Media(target, segments);
    }

    /** Reads a master playlist. */
    public static List<Variant> master(String text) {
        StrictPlaylist playlist = new StrictPlaylist(text);
        playlist.line("The first line of a playlist", "#EXTM3U");
        boolean hasVersion = playlist.lines.size() > 1 && playlist.lines.get(1).matches("#EXT-X-VERSION:[1-7]");
        if (hasVersion && !Conventions.areEnforced()) {
            playlist.at++;
        }
        List<Variant> variants = new ArrayList<>();
        while (playlist.at < playlist.lines.size()) {
            Matcher stream = playlist.match(STREAM, "The line of a variant in a master playlist",
                    "a line like #EXT-X-STREAM-INF:BANDWIDTH=64000,CODECS=\"mp4a.40.2\"");
            variants.add(new Variant(playlist.uri(), Integer.parseInt(stream.group(1)), stream.group(2)));
        }
        return variants;
    }

    private String next() {
        return at == lines.size() ? "" : lines.get(at++);
    }

    private void line(String what, String wanted) {
        Require.matches(
                "playlist",
                FixedText.of(what, " must be ", wanted, ", but was not."),
                what,
                wanted,
                shown(next()));
    }

    private long targetSeconds() {
        return Long.parseLong(match(TARGET, "The line of the target duration, in whole seconds,",
                "a line like #EXT-X-TARGETDURATION:6").group(1));
    }

    private Matcher match(Pattern pattern, String what, String example) {
        String line = next();
        Matcher matcher = pattern.matcher(line);
        if (!matcher.matches()) {
            Require.matches(
                    "playlist",
                    FixedText.of(what, " must be ", example, ", but had another format."),
                    what,
                    example,
                    shown(line));
        }
        return matcher;
    }

    private String uri() {
        String line = next();
        Require.that("playlist", !line.isBlank() && !line.startsWith("#") && line.indexOf('\r') < 0,
                "A playlist had a blank line, a tag or a carriage return where a URI belongs.",
                "Where a playlist must have a URI, it has this line: " + shown(line));
        return line;
    }

    private void end() {
        Require.that("playlist", at == lines.size(), "A media playlist goes on after #EXT-X-ENDLIST.");
    }

    private static String shown(String text) {
        if (text == null || text.isEmpty()) {
            return text == null ? "null" : "empty or missing";
        }
        return text.length() > 80 ? text.substring(0, 80) + "..." : text;
    }
}
