package dev.assay.simulator.fuel.environment;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.Statics;
import dev.assay.simulator.fuel.library.InPlaceOf;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;

/**
 * The loggers of one test of a JUnit lab, or of one simulated process. They are the JDK's own, but the JVM's {@code
 * LogManager} does not know them. So they end with their owner, and reach neither the JVM's configuration nor what JUnit
 * and the JDK log.
 */
@InPlaceOf({"java/util/logging/Logger", "java/util/logging/Handler"})
public final class TestLoggers {
    private static final int STEPS = 300;
    private static final int BYTES = 200;

    /** A {@code ConsoleHandler} formats a date and walks the stack for each record. */
    private static final int CONSOLE_STEPS = 20_000;

    private static final boolean IS_METERED = !"standard".equals(System.getProperty("assay.runtime"));

    private static final Formatter ONE_LINE = new Formatter() {
        @Override
        public String format(LogRecord record) {
            String line = record.getLevel() + ": " + formatMessage(record)
                    + (record.getThrown() == null ? "" : "\n" + record.getThrown());
            charge(STEPS + (long) line.length());
            return line + "\n";
        }
    };

    /** Null outside the tests of a JUnit lab. */
    private static TestLoggers ofTest;

    private final Map<String, Logger> byName = new TreeMap<>();
    /** The handlers and formatters that a simulated process has installed. */
    private final List<Object> installed = new ArrayList<>();
    /** A test that replaces {@code System.err} gets no log records mixed into what it compares. */
    private final PrintStream console = System.err;

    private final LongSupplier clockMillis;

    private TestLoggers(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** Begins a test of a JUnit lab. In a metered runtime, its records get their time from this clock. */
    public static synchronized void beginTest(LongSupplier clockMillis) {
        ofTest = new TestLoggers(clockMillis);
    }

    /** Discards the test's loggers. */
    public static synchronized void endTest() {
        ofTest = null;
    }

    /** The names and objects that a process has given to its loggers. They count as its memory. */
    public static Object[] heldBy(Statics process) {
        return process.existing(TestLoggers.class).stream()
                .flatMap(loggers -> Stream.concat(loggers.byName.keySet().stream(), loggers.installed.stream()))
                .toArray();
    }

    private static synchronized TestLoggers current() {
        return ofTest != null ? ofTest : Statics.local(TestLoggers.class, () -> new TestLoggers(() -> 0));
    }

    public static synchronized Logger getLogger(String name) {
        Map<String, Logger> loggers = current().byName;
        charge(STEPS + (long) name.length());
        Logger logger = loggers.get(name);
        if (logger == null) {
            charge((long) STEPS * loggers.size() + (long) name.length() * name.length());
            logger = name.isEmpty() ? root() : create(name, parentOf(name));
            for (Logger other : loggers.values()) {
                if (other.getName().startsWith(name + ".")
                        && other.getParent().getName().length() < name.length()) {
                    other.setParent(logger);
                }
            }
            loggers.put(name, logger);
        }
        return logger;
    }

    public static Logger getGlobal() {
        return getLogger(Logger.GLOBAL_LOGGER_NAME);
    }

    public static Logger getAnonymousLogger() {
        return create(null, getLogger(""));
    }

    /** A test may have created the logger itself, so this is where its records get the virtual time. */
    public static void addHandler(Logger logger, Handler handler) {
        charge(STEPS * (1L + logger.getHandlers().length));
        if (logger.getFilter() == null) {
            logger.setFilter(TestLoggers::stamp);
        }
        keep(handler);
        if (handler instanceof StreamHandler && handler.getFilter() == null) {
            // A simulated process has no time of day, and its budgets cannot afford the JDK's format.
            if (ofTest == null && handler.getFormatter().getClass() == SimpleFormatter.class) {
                handler.setFormatter(ONE_LINE);
            }
            handler.setFilter(record -> {
                charge(ofTest != null || handler.getFormatter() instanceof SimpleFormatter ? CONSOLE_STEPS : STEPS);
                return true;
            });
        }
        logger.addHandler(handler);
    }

    public static void setFormatter(Handler handler, Formatter formatter) {
        keep(formatter);
        handler.setFormatter(formatter);
    }

    private static void keep(Object object) {
        if (ofTest == null) {
            charge(STEPS);
            current().installed.add(object);
        }
    }

    private static Logger parentOf(String name) {
        String parent = name;
        do {
            parent = parent.substring(0, Math.max(0, parent.lastIndexOf('.')));
        } while (!parent.isEmpty() && !current().byName.containsKey(parent));
        return getLogger(parent);
    }

    private static Logger create(String name, Logger parent) {
        Logger logger = new Logger(name, null) {};
        logger.setParent(parent);
        logger.setFilter(TestLoggers::stamp);
        return logger;
    }

    private static Logger root() {
        Logger root = new Logger("", null) {};
        root.setLevel(Level.INFO);
        root.setFilter(TestLoggers::stamp);
        root.addHandler(new ConsoleHandler() {
            private final PrintStream console = current().console;

            @Override
            public void publish(LogRecord record) {
                if (isLoggable(record)) {
                    console.print(ONE_LINE.format(record));
                }
            }
        });
        return root;
    }

    private static boolean stamp(LogRecord record) {
        if (IS_METERED) {
            charge(STEPS + (long) String.valueOf(record.getMessage()).length());
            chargePlaceholders(record);
            record.setInstant(Instant.ofEpochMilli(current().clockMillis.getAsLong()));
        }
        return true;
    }

    /** The JDK builds the whole message before anything can charge for its length. */
    private static void chargePlaceholders(LogRecord record) {
        if (record.getParameters() != null && record.getMessage() != null) {
            long maxLength = 0;
            for (Object parameter : record.getParameters()) {
                maxLength = Math.max(maxLength, parameter instanceof String text ? text.length() : 0);
            }
            long placeholders =
                    record.getMessage().chars().filter(letter -> letter == '{').count();
            charge(record.getParameters().length + placeholders * STEPS);
            Fuel.allocate(placeholders * maxLength);
        }
    }

    private static void charge(long steps) {
        if (IS_METERED) {
            Fuel.charge((int) Math.min(steps, Integer.MAX_VALUE), BYTES);
        }
    }
}
