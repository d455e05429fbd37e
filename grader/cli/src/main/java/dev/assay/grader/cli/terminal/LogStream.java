package dev.assay.grader.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/**
 * A stream that may end in a CI log. It breaks up everything that a build system would obey: {@code ::} at the start of
 * a line, and {@code ##[}, {@code ##vso[} and the like anywhere. It works on the bytes, so it also covers stack traces,
 * messages of libraries and commands that are split over several writes.
 */
final class LogStream extends PrintStream {
    private final Filter filter;

    LogStream(OutputStream out, boolean autoFlush, Charset charset) {
        this(new Filter(out), autoFlush, charset);
    }

    private LogStream(Filter filter, boolean autoFlush, Charset charset) {
        super(filter, autoFlush, charset);
        this.filter = filter;
    }

    /** Prints Assay's own workflow commands, whose lines may start with {@code ::}. Their text must be escaped. */
    synchronized void printCommands(String lines) {
        filter.allowsColons = true;
        try {
            print(lines);
        } finally {
            filter.allowsColons = false;
        }
    }

    private static final class Filter extends OutputStream {
        private static final int ESCAPE = 0x1B;

        private final OutputStream out;
        private boolean allowsColons;
        private boolean isInEscape;
        private boolean isAtLineStart = true;
        private boolean followsFirstColon;
        private int hashes;

        Filter(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            byte[] safe = new byte[length];
            for (int i = 0; i < length; i++) {
                safe[i] = (byte) next(bytes[offset + i] & 0xFF);
            }
            out.write(safe);
        }

        /** The byte to write for this one. Only the last byte of a command is replaced, so nothing is held back. */
        private int next(int b) {
            // Colors do not count, because they may be removed before a runner reads the line.
            if (b == ESCAPE || (isInEscape && (b == '[' || b == ';' || Character.isDigit(b)))) {
                isInEscape = true;
                return b;
            }
            boolean endsColor = isInEscape && b == 'm';
            isInEscape = false;
            if (endsColor) {
                return b;
            }
            int safe = b == '[' && hashes == 2 ? '(' : b == ':' && followsFirstColon && !allowsColons ? ';' : b;
            boolean isInName = hashes == 2 && b < 0x80 && (Character.isLetterOrDigit(b) || b == '_');
            hashes = b == '#' ? Math.min(2, hashes + 1) : isInName ? 2 : 0;
            followsFirstColon = isAtLineStart && b == ':';
            // Runners also skip Unicode spaces, so any byte outside ASCII may be part of the indentation.
            isAtLineStart = b == '\n' || b == '\r' || (isAtLineStart && (b <= ' ' || b >= 0x80));
            return safe;
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }
    }
}
