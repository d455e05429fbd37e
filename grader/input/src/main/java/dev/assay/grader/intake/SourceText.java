package dev.assay.grader.intake;

import dev.assay.grader.io.JavaLexer;
import dev.assay.grader.lab.TextFile;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a submitted file, with LF line ends and without a byte order mark.
 *
 * @param isGuess whether some bytes were neither UTF-8 nor UTF-16, and were read as windows-1252
 */
record SourceText(String text, boolean isGuess) {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final Pattern STATEMENT = Pattern.compile("\\{[^{};]*+;");

    static SourceText of(byte[] bytes) {
        Charset charset =
                TextFile.Encoding.of(bytes).map(TextFile.Encoding::charset).orElse(StandardCharsets.UTF_8);
        if (!charset.equals(StandardCharsets.UTF_8)) {
            return normalized(new String(bytes, charset), false);
        }
        CharsetDecoder utf8 = charset.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean isGuess = false;
        while (utf8.decode(in, out, true).isError()) {
            isGuess = true;
            out.put(new String(new byte[] {in.get()}, WINDOWS));
        }
        return normalized(out.flip().toString(), isGuess);
    }

    private static SourceText normalized(String text, boolean isGuess) {
        String unmarked = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return new SourceText(unmarked.replace("\r\n", "\n").replace('\r', '\n'), isGuess);
    }

    /** Whether the first bytes of a file could be those of a text. */
    static boolean isText(byte[] head) {
        String text = of(head).text();
        return !text.startsWith("%PDF") && text.chars().noneMatch(c -> c < '\t');
    }

    /** Whether a text has a block with a statement, unlike prose or a class diagram. */
    static boolean hasStatement(String text) {
        return STATEMENT.matcher(text).find();
    }

    /** Whether another code page would give another program. */
    boolean mayBeGarbled() {
        return isGuess && plainCode(text).chars().anyMatch(c -> c > 0x7F);
    }

    /** Whether two sources are equal, apart from comments and spacing. Stops at the first difference. */
    static boolean haveSameCode(String one, String other) {
        Iterator<String> theirs = code(other).iterator();
        return one.equals(other)
                || (code(one).allMatch(token -> theirs.hasNext() && token.equals(theirs.next())) && !theirs.hasNext());
    }

    /** A source without its comments and spacing. */
    static String plainCode(String source) {
        return code(source).collect(Collectors.joining(" "));
    }

    static Stream<String> code(String source) {
        return JavaLexer.tokens(source).filter(JavaLexer.Token::isCode).map(JavaLexer.Token::decoded);
    }
}
