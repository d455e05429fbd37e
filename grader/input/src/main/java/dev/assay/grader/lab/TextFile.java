package dev.assay.grader.lab;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small text file that people have written, as their programs save it: in UTF-8 or UTF-16, with or without a byte
 * order mark, or in the code page of a western Windows.
 *
 * @param text all of it, without the mark; the marks of a code block around it are empty lines, so that lines keep their
 *     numbers
 * @param isGuess whether nothing in the file says how it is encoded: what is no UTF-8 was read as windows-1252
 */
public record TextFile(String text, boolean isGuess) {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final Pattern CODE_BLOCK =
            Pattern.compile("\\A(\\s*)```[^\\n]*\\n(.*?)\\n```(\\s*)\\z", Pattern.DOTALL);
    private static final int LOOKED_AT_BYTES = 1_000;

    /**
     * Reads a file.
     *
     * @throws CharacterCodingException if it is text in none of these encodings
     * @throws IOException if it cannot be read
     */
    public static TextFile read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** Like {@link #read}, for the bytes of a file. */
    public static TextFile decode(byte[] bytes) throws CharacterCodingException {
        Optional<Encoding> known = Encoding.of(bytes);
        return known.isPresent() ? of(known.get().charset(), bytes, known.get().markBytes()) : mixed(bytes);
    }

    /** A character set, and the length of the byte order mark before the text. */
    public record Encoding(Charset charset, int markBytes) {
        /** The encoding that the start of a file shows; empty for a code page, and for UTF-8 without a mark. */
        public static Optional<Encoding> of(byte[] bytes) {
            if (startsWith(bytes, 0xEF, 0xBB, 0xBF)) {
                return Optional.of(new Encoding(StandardCharsets.UTF_8, 3));
            }
            if (startsWith(bytes, 0xFF, 0xFE)) {
                return Optional.of(new Encoding(StandardCharsets.UTF_16LE, 2));
            }
            if (startsWith(bytes, 0xFE, 0xFF)) {
                return Optional.of(new Encoding(StandardCharsets.UTF_16BE, 2));
            }
            // Latin letters have a zero beside them in UTF-16, and no other text has that many.
            if (isHalfZero(bytes, 1)) {
                return Optional.of(new Encoding(StandardCharsets.UTF_16LE, 0));
            }
            return isHalfZero(bytes, 0) ? Optional.of(new Encoding(StandardCharsets.UTF_16BE, 0)) : Optional.empty();
        }
    }

    /** What is no UTF-8 comes from a program that knows nothing else than its code page, be it all or a single letter. */
    private static TextFile mixed(byte[] bytes) throws CharacterCodingException {
        CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean isGuess = false;
        for (CoderResult result = utf8.decode(in, out, true); result.isError(); result = utf8.decode(in, out, true)) {
            isGuess = true;
            out.put(WINDOWS.newDecoder().decode(ByteBuffer.wrap(bytes, in.position(), result.length())));
            in.position(in.position() + result.length());
        }
        return of(out.flip().toString(), isGuess);
    }

    private static TextFile of(Charset charset, byte[] bytes, int from) throws CharacterCodingException {
        return of(charset.newDecoder().decode(ByteBuffer.wrap(bytes, from, bytes.length - from)).toString(), false);
    }

    private static TextFile of(String text, boolean isGuess) {
        Matcher block = CODE_BLOCK.matcher(text);
        return new TextFile(
                block.matches() ? block.group(1) + "\n" + block.group(2) + "\n" + block.group(3) : text, isGuess);
    }

    private static boolean startsWith(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (bytes.length <= i || (bytes[i] & 0xFF) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    private static boolean isHalfZero(byte[] bytes, int first) {
        int length = Math.min(bytes.length, LOOKED_AT_BYTES) / 2 * 2;
        int zeros = 0;
        for (int i = first; i < length; i += 2) {
            zeros += bytes[i] == 0 ? 1 : 0;
        }
        return length > 0 && zeros > length / 4;
    }
}
