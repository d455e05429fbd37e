package dev.assay.exam.child.junit;

import dev.assay.exam.protocol.EmbeddedDatabase;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * The embedded databases of a test process. It loads their drivers before any student code runs, and closes what a test
 * has left open, so that the next test starts from the original data. The state is static because the drivers register
 * with the JVM, and because {@link DriverPatches} makes them call the public methods.
 */
@SuppressWarnings("DoNotCallSuggester") // The drivers are meant to call the methods that always throw.
public final class Databases {
    private static final String ROUTINES = System.getProperty(EmbeddedDatabase.ROUTINES_PROPERTY);

    /** Whether the lab has a database. */
    static final boolean ARE_USED = ROUTINES != null;

    private static final boolean ALLOWS_ROUTINES = Boolean.parseBoolean(ROUTINES);
    private static final int MAX_CLOSING_SECONDS = 5;

    /** H2 loads these of its own classes in the same way as a user's. */
    private static final Set<String> OF_H2 = Set.of("org.h2.mvstore.db.MVTableEngine", "org.h2.Driver");

    /** SQLite's connections that the running test has opened. */
    private static final Queue<Object> CONNECTIONS = new ConcurrentLinkedQueue<>();

    private static final Set<EmbeddedDatabase> LOADED = ConcurrentHashMap.newKeySet();
    private static volatile ClassLoader drivers;

    /** The classes of H2's file systems in memory that have been loaded. Their package depends on its version. */
    private static final Set<String> MEMORY_FILE_SYSTEMS = ConcurrentHashMap.newKeySet();

    private Databases() {}

    /** A library's class with its patches; empty if it needs none. */
    static Optional<byte[]> patched(String binaryName, byte[] classFile) {
        if (binaryName.startsWith("org.h2.store.fs.") && binaryName.matches(".*FilePath(Nio)?Mem")) {
            MEMORY_FILE_SYSTEMS.add(binaryName);
        }
        return DriverPatches.appliedTo(binaryName.replace('.', '/'), classFile, ALLOWS_ROUTINES);
    }

    /** Whether a library's resource is hidden. Other drivers must not register, because their URLs can name classes too. */
    static boolean hides(String resource) {
        return ARE_USED && !ALLOWS_ROUTINES && resource.equals("META-INF/services/java.sql.Driver");
    }

    /** Registers the drivers among the libraries, unless that has been done. */
    static void load(ClassLoader libraries) throws ReflectiveOperationException {
        if (libraries.equals(drivers)) {
            return;
        }
        for (EmbeddedDatabase database : EmbeddedDatabase.values()) {
            if (libraries.getResource(database.driver() + ".class") != null) {
                Class.forName(database.driver().replace('/', '.'), true, libraries);
                LOADED.add(database);
            }
        }
        if (LOADED.contains(EmbeddedDatabase.SQLITE)) {
            libraries
                    .loadClass("org.sqlite.SQLiteJDBCLoader")
                    .getMethod("initialize")
                    .invoke(null);
            // The driver has unpacked its native code into the private folder, where student code could overwrite it.
            // Only Windows keeps the file, and it forbids writing to a library that is loaded.
            File[] unpacked = new File(System.getProperty("java.io.tmpdir")).listFiles();
            for (File file : unpacked == null ? new File[0] : unpacked) {
                var _ = file.getName().startsWith("sqlite") && file.delete();
            }
        }
        drivers = libraries;
    }

    /** Closes all databases without saving them. If it returns false, only a new process has the original data. */
    static boolean closeAll() {
        if (drivers == null) {
            return true;
        }
        // A thread of the test may still hold a database's lock.
        FutureTask<Boolean> closing = new FutureTask<>(() -> {
            for (EmbeddedDatabase database : LOADED) {
                close(database);
            }
            return true;
        });
        Thread.ofPlatform().daemon().name("closing databases").start(closing);
        try {
            return closing.get(MAX_CLOSING_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException notClosed) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void close(EmbeddedDatabase database) throws ReflectiveOperationException {
        switch (database) {
            case SQLITE -> {
                for (Object connection = CONNECTIONS.poll(); connection != null; connection = CONNECTIONS.poll()) {
                    connection.getClass().getMethod("close").invoke(connection);
                }
            }
            case H2 -> {
                Map<?, ?> open = (Map<?, ?>) read(drivers.loadClass("org.h2.engine.Engine"), "DATABASES", null);
                for (Object entry : List.copyOf(open.values())) {
                    boolean isHolder = entry.getClass().isMemberClass();
                    Object one = isHolder ? read(entry.getClass(), "database", entry) : entry;
                    if (one != null) {
                        one.getClass().getMethod("shutdownImmediately").invoke(one);
                    }
                }
                open.clear();
                for (String system : MEMORY_FILE_SYSTEMS) {
                    ((Map<?, ?>) read(drivers.loadClass(system), "MEMORY_FILES", null)).clear();
                }
            }
            case HSQLDB -> {
                Class<?> manager = drivers.loadClass("org.hsqldb.DatabaseManager");
                Object mode = read(drivers.loadClass("org.hsqldb.Database"), "CLOSEMODE_IMMEDIATELY", null);
                Object open = read(manager, "databaseIDMap", null);
                Method size = open.getClass().getMethod("size");
                // One call can miss some of several databases.
                for (int left = (int) size.invoke(open); left > 0; left--) {
                    manager.getMethod("closeDatabases", int.class).invoke(null, mode);
                }
                if ((int) size.invoke(open) > 0) {
                    throw new IllegalStateException("a database of HSQLDB is still open");
                }
            }
        }
    }

    private static Object read(Class<?> type, String name, Object owner) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    /** A driver is about to run code that SQL or a URL has chosen. */
    public static void refuse() {
        throw new UnsupportedOperationException(EmbeddedDatabase.DISABLED);
    }

    /** The same, with the driver's own unchecked exception. */
    public static void refuseWith(Object exception) {
        throw (RuntimeException) exception;
    }

    /** H2 is about to load the class with this name. */
    public static void loadsClass(Object name) {
        if (!OF_H2.contains(name)) {
            refuse();
        }
    }

    /** SQLite is about to open a connection, which has a method {@code close}. */
    public static void connects(Object connection) {
        CONNECTIONS.add(connection);
    }

    /** SQLite is about to open the database with this name. */
    public static void opens(Object name) {
        sqliteFile((String) name).ifPresent(HiddenGuard::opens);
    }

    /** HSQLDB is about to connect. If a test has used the database, it is still open, and no file is read again. */
    public static void opensHsqldb(Object type, Object path) {
        hsqldbFile(type, path).ifPresent(HiddenGuard::opens);
    }

    /** H2 is about to connect. Its database may still be open too. */
    public static void opensH2(Object connectionInfo) {
        h2File(connectionInfo).ifPresent(HiddenGuard::opens);
    }

    /** The main file of the database of HSQLDB with this type of URL and this path; empty if it has none. */
    public static Optional<String> hsqldbFile(Object type, Object path) {
        if ("res:".equals(type)) {
            return Optional.ofNullable(ClassLoader.getSystemResource((path + ".script").replaceFirst("^/+", "")))
                    .filter(url -> !url.getProtocol().equals("jar"))
                    .map(url -> URLDecoder.decode(url.getPath().replace("+", "%2B"), StandardCharsets.UTF_8));
        }
        return "file:".equals(type) ? Optional.of(path + ".script") : Optional.empty();
    }

    /** The file of the database that H2's {@code ConnectionInfo} names; empty if it is in memory, or the name is invalid. */
    public static Optional<String> h2File(Object connectionInfo) {
        Class<?> type = connectionInfo.getClass();
        try {
            return (boolean) type.getMethod("isPersistent").invoke(connectionInfo)
                    ? Optional.of(type.getMethod("getName").invoke(connectionInfo) + ".mv.db")
                    : Optional.empty();
        } catch (InvocationTargetException invalidName) {
            // H2 is about to refuse this name in the same way.
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of H2 does not say which file it opens", e);
        }
    }

    /** SQLite is about to prepare some statements. {@code ATTACH} and {@code VACUUM INTO} can compute any file's name. */
    public static void runs(Object sql) {
        List<String> guarded = HiddenGuard.guardedFiles();
        if (!guarded.isEmpty()
                && sql instanceof String text
                && Attach.STATEMENT.matcher(text).find()) {
            guarded.stream()
                    // A database that has been deleted could be replaced.
                    .filter(file -> Files.notExists(Path.of(file)) || EmbeddedDatabase.isSqliteFile(Path.of(file)))
                    .forEach(HiddenGuard::opens);
        }
    }

    private static final class Attach {
        /** The keyword at the start, after another statement, or after a comment. */
        static final Pattern STATEMENT =
                Pattern.compile("(?i)(^|[;\\n]|\\*/)[\\s\\x{FEFF}&&[^\\n]]*+(attach|vacuum\\b[^;]*\\binto)\\b");
    }

    /** The file that SQLite opens for a name, which may be a URI; empty for a database without a file. */
    public static Optional<String> sqliteFile(String name) {
        String path = name;
        if (name.startsWith("file:")) {
            // SQLite takes a percent sign literally unless two hexadecimal digits follow it.
            String escaped =
                    name.replaceAll("(?s)^file:(//[^/]*)?|[?#].*", "").replaceAll("%(?!\\p{XDigit}{2})", "%25");
            path = URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.UTF_8);
        }
        return Optional.of(path.replaceFirst("(?s)\0.*", ""))
                .filter(file -> !file.isEmpty() && !file.equals(":memory:"));
    }
}
