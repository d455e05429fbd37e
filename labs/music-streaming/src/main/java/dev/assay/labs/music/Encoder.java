package dev.assay.labs.music;

/**
 * Encodes audio into segments. The same source and bit rate give the same bytes. This is not a port call, and takes no
 * time.
 */
public interface Encoder {
    /**
     * Encodes a source at one bit rate. All bit rates have the same frames in a segment.
     *
     * @throws BadSourceException if the source is not valid audio
     */
    EncodedTrack encode(byte[] source, int kbps) throws BadSourceException;
}
