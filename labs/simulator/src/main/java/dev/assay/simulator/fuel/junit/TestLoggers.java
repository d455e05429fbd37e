package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.library.InPlaceOf;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * The loggers of the running test, in every runtime. They are the JDK's own, but the JVM's {@code LogManager} does not
 * know them. So they end with the test, and reach neither its configuration nor what JUnit and the JDK log.
 */
@InPlaceOf("java/util/logging/Logger")
public final class TestLoggers {
    private static final int STEPS = 300;
    private static final int BYTES = 200;

    /** A {@code ConsoleHandler} formats a date and walks the stack for each record. */
    private static final int CONSOLE_STEPS = 20_000;

    private static final Map<String, Logger> LOGGERS = new TreeMap<>();

    /** A test that replaces {@code System.err} gets no log records mixed into what it compares. */
    private static PrintStream console = System.err;

    private TestLoggers() {}

    /** Called before and after each test. */
    static synchronized void restart() {
        LOGGERS.clear();
        console = System.err;
    }

    public static synchronized Logger getLogger(String name) {
        charge(STEPS + (long) name.length());
        Logger logger = LOGGERS.get(name);
        if (logger == null) {
            charge((long) STEPS * LOGGERS.size() + (long) name.length() * name.length());
            logger = name.isEmpty() ? root() : create(name, parentOf(name));
            for (Logger other : LOGGERS.values()) {
                if (other.getName().startsWith(name + ".")
                        && other.getParent().getName().length() < name.length()) {
                    other.setParent(logger);
                }
            }
            LOGGERS.put(name, logger);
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
        if (handler instanceof ConsoleHandler && handler.getFilter() == null) {
            handler.setFilter(record -> {
                charge(CONSOLE_STEPS);
                return true;
            });
        }
        logger.addHandler(handler);
    }

    private static Logger parentOf(String name) {
        String parent = name;
        do {
            parent = parent.substring(0, Math.max(0, parent.lastIndexOf('.')));
        } while (!parent.isEmpty() && !LOGGERS.containsKey(parent));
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
            private final SimpleFormatter formatter = new SimpleFormatter();

            @Override
            public void publish(LogRecord record) {
                if (isLoggable(record)) {
                    String line = record.getLevel() + ": " + formatter.formatMessage(record)
                            + (record.getThrown() == null ? "" : "\n" + record.getThrown());
                    charge(STEPS + (long) line.length());
                    console.println(line);
                }
            }
        });
        return root;
    }

    private static boolean stamp(LogRecord record) {
        if (!RunningTest.IS_STANDARD) {
            charge(STEPS + (long) String.valueOf(record.getMessage()).length());
            record.setInstant(Instant.ofEpochMilli(VirtualClock.currentTimeMillis()));
        }
        return true;
    }

    private static void charge(long steps) {
        if (!RunningTest.IS_STANDARD) {
            Fuel.charge((int) Math.min(steps, Integer.MAX_VALUE), BYTES);
        }
    }
}
