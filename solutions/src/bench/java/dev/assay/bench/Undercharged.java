package dev.assay.bench;

import java.util.List;
import java.util.Optional;

/**
 * Operations that are known to be charged too little for some arguments. {@link PriceTable} fails above their own limit.
 *
 * @param maxTimes how many times the ordinary time their steps may take
 * @param names the exact names of the operations
 */
record Undercharged(double maxTimes, String reason, List<String> names) {
    private static final List<Undercharged> ALL = List.of(
            new Undercharged(600, "Through a supertype, a call to a PrintStream pays less than printing does.", """
                    Appendable.append(CharSequence); Appendable.append(CharSequence, int, int);
                    Appendable.append(char); java.io.DataOutput.write(byte[]);
                    java.io.DataOutput.write(byte[], int, int); java.io.DataOutput.write(int);
                    java.io.DataOutput.writeBoolean(boolean); java.io.DataOutput.writeByte(int);
                    java.io.DataOutput.writeBytes(String); java.io.DataOutput.writeChar(int);
                    java.io.DataOutput.writeChars(String); java.io.DataOutput.writeDouble(double);
                    java.io.DataOutput.writeFloat(float); java.io.DataOutput.writeInt(int);
                    java.io.DataOutput.writeLong(long); java.io.DataOutput.writeShort(int);
                    java.io.DataOutput.writeUTF(String); java.io.FilterOutputStream.flush();
                    java.io.FilterOutputStream.write(byte[]); java.io.FilterOutputStream.write(byte[], int, int);
                    java.io.FilterOutputStream.write(int); java.io.Flushable.flush(); java.io.OutputStream.flush();
                    java.io.OutputStream.write(byte[]); java.io.OutputStream.write(byte[], int, int);
                    java.io.OutputStream.write(int); java.io.OutputStreamWriter.flush();
                    java.io.OutputStreamWriter.write(String, int, int);
                    java.io.OutputStreamWriter.write(char[], int, int); java.io.OutputStreamWriter.write(int);
                    """),
            new Undercharged(250, "Changing the case of non-Latin text is slow, also in a name that is looked up.", """
                    String.toLowerCase(); String.toLowerCase(Locale); String.toUpperCase(); String.toUpperCase(Locale);
                    java.io.InputStreamReader.new(InputStream); java.io.InputStreamReader.new(InputStream, Charset);
                    java.io.InputStreamReader.new(InputStream, String); java.io.OutputStreamWriter.new(OutputStream);
                    java.io.OutputStreamWriter.new(OutputStream, Charset);
                    java.io.OutputStreamWriter.new(OutputStream, String); java.nio.charset.Charset.forName(String);
                    java.nio.charset.Charset.forName(String, Charset); java.security.MessageDigest.getInstance(String);
                    """),
            new Undercharged(250, "The text of an exception or a large number is built without metering.", """
                    IO.print(Object); IO.println(Object); Object.toString(); String.valueOf(Object);
                    StringBuffer.append(Object); StringBuilder.append(Object); Throwable.toString();
                    java.io.PrintStream.print(Object); java.io.PrintStream.println(Object);
                    """),
            new Undercharged(100, "These build the text of an exception too.", """
                    ConcurrentModificationException.new(Throwable); Error.new(Throwable); Exception.new(Throwable);
                    IllegalArgumentException.new(Throwable); IllegalCallerException.new(Throwable);
                    IllegalStateException.new(Throwable); NoSuchElementException.new(Throwable);
                    ReflectiveOperationException.new(Throwable); RuntimeException.new(Throwable);
                    SecurityException.new(Throwable); Throwable.getLocalizedMessage(); Throwable.getMessage();
                    Throwable.new(Throwable); Throwable.printStackTrace(); Throwable.printStackTrace(PrintStream);
                    Throwable.printStackTrace(PrintWriter); UnsupportedOperationException.new(Throwable);
                    java.io.IOException.new(Throwable); java.security.DigestException.new(Throwable);
                    java.security.GeneralSecurityException.new(Throwable);
                    java.security.NoSuchAlgorithmException.new(Throwable);
                    java.util.concurrent.CompletionException.new(Throwable);
                    java.util.concurrent.ExecutionException.new(Throwable); java.util.concurrent.Future.get();
                    java.util.concurrent.Future.get(long, TimeUnit);
                    java.util.concurrent.RejectedExecutionException.new(Throwable);
                    java.util.regex.PatternSyntaxException.getMessage();
                    """),
            new Undercharged(200, "A fixed overhead of at most microseconds exceeds the flat price.", """
                    Boolean.describeConstable(); Byte.describeConstable(); Character.describeConstable();
                    Double.describeConstable(); DoubleSummaryStatistics.new();
                    DoubleSummaryStatistics.new(long, double, double, double); DoubleSummaryStatistics.toString();
                    Float.describeConstable(); IntSummaryStatistics.new();
                    IntSummaryStatistics.new(long, int, int, long); IntSummaryStatistics.toString();
                    Integer.describeConstable(); Long.describeConstable(); LongSummaryStatistics.new();
                    LongSummaryStatistics.new(long, long, long, long); LongSummaryStatistics.toString();
                    Optional.hashCode(); Short.describeConstable(); String.describeConstable();
                    String.getBytes(Charset); String.new(byte[], Charset); String.new(byte[], int, int, Charset);
                    java.nio.ByteBuffer.toString();
                    """),
            new Undercharged(100, "The price is for numbers of ordinary length.", """
                    Byte.decode(String); Byte.new(String); Byte.parseByte(String); Byte.parseByte(String, int);
                    Byte.valueOf(String); Byte.valueOf(String, int); Integer.decode(String); Integer.new(String);
                    Integer.parseInt(String); Integer.parseInt(String, int); Integer.parseUnsignedInt(String);
                    Integer.parseUnsignedInt(String, int); Integer.valueOf(String); Integer.valueOf(String, int);
                    Long.decode(String); Long.new(String); Long.parseLong(String); Long.parseLong(String, int);
                    Long.parseUnsignedLong(String); Long.parseUnsignedLong(String, int); Long.toString();
                    Long.toString(long); Long.toString(long, int); Long.valueOf(String); Long.valueOf(String, int);
                    Short.decode(String); Short.new(String); Short.parseShort(String); Short.parseShort(String, int);
                    Short.valueOf(String); Short.valueOf(String, int); String.valueOf(int); String.valueOf(long);
                    StringBuffer.append(int); StringBuffer.append(long); StringBuilder.append(int);
                    StringBuilder.append(long);
                    """),
            new Undercharged(100, "Bulk prices assume vector instructions, which C1 does not use here.", """
                    Comparable.compareTo(Object); String.compareTo(String); String.contains(CharSequence);
                    String.contentEquals(CharSequence); String.contentEquals(StringBuffer); String.copyValueOf(char[]);
                    String.copyValueOf(char[], int, int); String.indent(int); String.indexOf(String);
                    String.indexOf(String, int); String.indexOf(String, int, int); String.indexOf(int);
                    String.indexOf(int, int); String.indexOf(int, int, int); String.isBlank();
                    String.lastIndexOf(String); String.lastIndexOf(String, int); String.lastIndexOf(int);
                    String.lastIndexOf(int, int); String.new(char[]); String.new(char[], int, int); String.repeat(int);
                    String.replace(CharSequence, CharSequence); String.replace(char, char); String.stripIndent();
                    String.toCharArray(); String.valueOf(char[]); String.valueOf(char[], int, int);
                    StringBuffer.append(char[]); StringBuffer.append(char[], int, int);
                    StringBuffer.compareTo(StringBuffer); StringBuffer.indexOf(String);
                    StringBuffer.indexOf(String, int); StringBuffer.lastIndexOf(String);
                    StringBuffer.lastIndexOf(String, int); StringBuffer.repeat(CharSequence, int);
                    StringBuffer.repeat(int, int); StringBuffer.replace(int, int, String);
                    StringBuilder.append(char[]); StringBuilder.append(char[], int, int);
                    StringBuilder.compareTo(StringBuilder); StringBuilder.indexOf(String);
                    StringBuilder.indexOf(String, int); StringBuilder.lastIndexOf(String);
                    StringBuilder.lastIndexOf(String, int); StringBuilder.repeat(CharSequence, int);
                    StringBuilder.repeat(int, int); StringBuilder.replace(int, int, String);
                    """),
            new Undercharged(70, "Subnormal operands, time zones and lookups by name take a slow path.", """
                    Character.codePointOf(String); Class.getEnumConstants(); Math.IEEEremainder(double, double);
                    StrictMath.IEEEremainder(double, double); java.time.DayOfWeek.adjustInto(Temporal);
                    java.time.Duration.between(Temporal, Temporal); java.time.Instant.adjustInto(Temporal);
                    java.time.LocalDate.adjustInto(Temporal); java.time.LocalDateTime.adjustInto(Temporal);
                    java.time.LocalTime.adjustInto(Temporal); java.time.Month.adjustInto(Temporal);
                    java.time.OffsetDateTime.adjustInto(Temporal); java.time.Year.adjustInto(Temporal);
                    java.time.YearMonth.adjustInto(Temporal); java.time.ZoneId.of(String);
                    java.time.ZoneId.of(String, Map); java.time.temporal.ChronoField.adjustInto(Temporal, long);
                    the instruction drem;
                    """));

    private Undercharged(double maxTimes, String reason, String names) {
        this(maxTimes, reason, List.of(names.split(";\\s*", 0)));
    }

    static Optional<Undercharged> of(Operation operation) {
        return ALL.stream().filter(known -> known.names().contains(operation.name())).findFirst();
    }
}
