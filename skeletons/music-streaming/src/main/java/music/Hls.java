package music;

import dev.assay.labs.music.AudioFormat;
import dev.assay.labs.music.HlsWriter;
import dev.assay.labs.music.Segment;
import dev.assay.labs.music.Variant;
import java.util.List;

/** Plans segments and writes playlists. */
final class Hls implements HlsWriter {
    private static final long MICROS = 1_000_000;
    private static final long MOST_FRAMES = 10_000_000;
    private static final long LONGEST_TARGET_MICROS = 3_600 * MICROS;

    @Override
    public List<Integer> planSegments(long totalFrames, AudioFormat format, long targetMicros) {
        require(totalFrames >= 1 && totalFrames <= MOST_FRAMES, "frames: " + totalFrames);
        require(targetMicros >= 1 && targetMicros <= LONGEST_TARGET_MICROS, "target: " + targetMicros);
        // TODO Compute how many whole frames fit into the target, at least one. Return that count for each
        // segment, and the remaining frames for the last.
        throw new UnsupportedOperationException("Hls.planSegments");
    }

    @Override
    public List<Long> durationsMicros(List<Integer> frames, AudioFormat format) {
        require(frames != null && !frames.isEmpty(), "no segments");
        frames.forEach(count -> require(count >= 1, "frames: " + count));
        // TODO Compute the end of each segment from all frames so far, rounded half up to a microsecond, and
        // return the differences between those boundaries.
        throw new UnsupportedOperationException("Hls.durationsMicros");
    }

    @Override
    public String media(List<Segment> segments) {
        require(segments != null && !segments.isEmpty(), "no segments");
        segments.forEach(Hls::requireSegment);
        // TODO Return the lines that HlsWriter.media lists, in that order, each ending with a newline.
        throw new UnsupportedOperationException("Hls.media");
    }

    @Override
    public String master(List<Variant> variants) {
        require(variants != null && !variants.isEmpty(), "no variants");
        variants.forEach(Hls::requireVariant);
        // TODO Return the lines that HlsWriter.master lists, with the variants in ascending order of
        // bandwidth.
        throw new UnsupportedOperationException("Hls.master");
    }

    private static void requireSegment(Segment segment) {
        requireUri(segment.uri());
        require(segment.durationMicros() >= 1, "duration: " + segment.durationMicros());
    }

    private static void requireVariant(Variant variant) {
        requireUri(variant.uri());
        require(variant.bandwidthBps() >= 1, "bandwidth: " + variant.bandwidthBps());
        String codecs = variant.codecs();
        require(codecs != null && codecs.indexOf('"') < 0 && isOneLine(codecs), "codecs: " + codecs);
    }

    private static void requireUri(String uri) {
        require(uri != null && !uri.isBlank() && uri.charAt(0) != '#' && isOneLine(uri), "uri: " + uri);
    }

    private static boolean isOneLine(String text) {
        return text.indexOf('\n') < 0 && text.indexOf('\r') < 0;
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("invalid argument, " + what);
        }
    }
}
