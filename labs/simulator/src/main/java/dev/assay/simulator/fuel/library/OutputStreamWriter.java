package dev.assay.simulator.fuel.library;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UnsupportedEncodingException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** {@code java.io.OutputStreamWriter} without the JDK's encoders, which nobody counts. */
public class OutputStreamWriter extends Writer {
    private final OutputStream out;
    private final Charset charset;
    /** The first half of a character that takes two. */
    private String half = "";

    public OutputStreamWriter(OutputStream out) {
        this(out, StandardCharsets.UTF_8);
    }

    public OutputStreamWriter(OutputStream out, Charset charset) {
        this.out = out;
        this.charset = charset;
    }

    public OutputStreamWriter(OutputStream out, String charset) throws UnsupportedEncodingException {
        this(out, Charsets.encoding(charset));
    }

    @Override
    public void write(char[] characters, int offset, int length) throws IOException {
        String text = half + new String(characters, offset, length);
        int whole = !text.isEmpty() && Character.isHighSurrogate(text.charAt(text.length() - 1))
                ? text.length() - 1 : text.length();
        half = text.substring(whole);
        out.write(text.substring(0, whole).getBytes(charset));
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.write(half.getBytes(charset));
        half = "";
        out.close();
    }
}
