package dev.assay.simulator.fuel.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** {@code java.io.InputStreamReader} for streams that end: it decodes all bytes when the first character is asked for. */
public class InputStreamReader extends Reader {
    private final InputStream in;
    private final Charset charset;
    private StringReader text;

    public InputStreamReader(InputStream in) {
        this(in, StandardCharsets.UTF_8);
    }

    public InputStreamReader(InputStream in, Charset charset) {
        this.in = in;
        this.charset = charset;
    }

    public InputStreamReader(InputStream in, String charset) throws UnsupportedEncodingException {
        this(in, Charsets.encoding(charset));
    }

    private StringReader text() throws IOException {
        if (text == null) {
            text = new StringReader(new String(in.readAllBytes(), charset));
        }
        return text;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        return text().read(into, offset, length);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
