package music;

import dev.assay.labs.music.Estimates;
import java.util.List;

/** Answers to the capacity questions. */
final class Answers implements Estimates {
    @Override
    public double replicatedBytes(double songs, double bytesPerSong, int replicas) {
        // TODO Return the bytes of all songs, including their replicas.
        throw new UnsupportedOperationException("Answers.replicatedBytes");
    }

    @Override
    public double allRenditionsBytes(double songs, double bytesPerSong, int storedKbps, List<Integer> kbps) {
        // TODO Return the bytes of all songs at all bit rates. A song's size is proportional to its bit rate.
        throw new UnsupportedOperationException("Answers.allRenditionsBytes");
    }

    @Override
    public double songSeconds(double bytes, int kbps) {
        // TODO Return how many seconds these bytes play at this bit rate.
        throw new UnsupportedOperationException("Answers.songSeconds");
    }

    @Override
    public double objects(double songs, double seconds, double segmentSeconds, int renditions) {
        // TODO Return the number of segments of all songs in all renditions.
        throw new UnsupportedOperationException("Answers.objects");
    }

    @Override
    public double egressBps(double streams, int kbps) {
        // TODO Return the bits per second that all streams need.
        throw new UnsupportedOperationException("Answers.egressBps");
    }

    @Override
    public double originBps(double streams, int kbps, double hitRatio) {
        // TODO Return the bits per second that miss the edges and reach the origin.
        throw new UnsupportedOperationException("Answers.originBps");
    }

    @Override
    public double zipfHitRatio(long catalogue, long cached) {
        // TODO Return the share of requests that go to the most popular songs, if rank r has the weight 1/r.
        throw new UnsupportedOperationException("Answers.zipfHitRatio");
    }

    @Override
    public double startupMs(double rttMs, double firstSegmentBytes, int kbps) {
        // TODO Return the milliseconds for three round trips and the transfer of the first segment.
        throw new UnsupportedOperationException("Answers.startupMs");
    }
}
