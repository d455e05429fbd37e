package dev.assay.exam.child.junit;

import dev.assay.exam.child.loopback.ChannelStreams;
import dev.assay.exam.protocol.ExaminationOrder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;

/**
 * Loads a lab's libraries in the standard runtime. As on a common class path, they also find the classes and resources
 * of the running test and of the submission.
 *
 * <p>Tests share this loader, because loading a large library takes seconds. However, the JVM remembers every class that
 * a loader has returned. Once a library has asked for one of a test's classes, the next test therefore gets a new loader.
 * It also does if a library may have kept one of the {@link HttpClients} that are shut down after the test.
 */
final class LibraryLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static volatile WeakReference<LibraryLoader> latest = new WeakReference<>(null);

    private final WeakReference<LibraryLoader> predecessor = latest;
    private final GuardCalls guardCalls;
    private volatile Optional<JUnitLoader> test = Optional.empty();
    private volatile boolean hasClassOfTest;
    private volatile boolean usesHttpClients;

    private LibraryLoader(URL[] jars, GuardCalls guardCalls) {
        super("libraries", jars, LibraryLoader.class.getClassLoader());
        this.guardCalls = guardCalls;
    }

    private static LibraryLoader next(URL[] jars, GuardCalls guardCalls) {
        LibraryLoader loader = new LibraryLoader(jars, guardCalls);
        latest = new WeakReference<>(loader);
        return loader;
    }

    /** The first loader of an order; empty if the grader has named no libraries. */
    static Optional<LibraryLoader> first(GuardCalls guardCalls) {
        String jar = System.getProperty(ExaminationOrder.LIBRARIES_PROPERTY);
        if (jar == null) {
            return Optional.empty();
        }
        // A test may give the class path to a compiler.
        String classPath = System.getProperty("java.class.path");
        System.setProperty(
                "java.class.path", classPath.endsWith(jar) ? classPath : classPath + File.pathSeparator + jar);
        try {
            return Optional.of(next(new URL[] {new File(jar).toURI().toURL()}, guardCalls));
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(jar + " cannot be opened", e);
        }
    }

    void beginTest(JUnitLoader loader) {
        test = Optional.of(loader);
    }

    /** Returns the loader for the next test. */
    LibraryLoader endTest() {
        test = Optional.empty();
        boolean isStale = hasClassOfTest || (usesHttpClients && HttpClients.anyAreOpen());
        return isStale ? next(getURLs(), guardCalls) : this;
    }

    /** Whether the JVM still uses the previous copy of the libraries, as it does after a JDBC driver has registered. */
    boolean hasLivePredecessor() {
        if (!predecessor.refersTo(null)) {
            System.gc();
        }
        return !predecessor.refersTo(null);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try {
            return define(name);
        } catch (ClassNotFoundException missing) {
            JUnitLoader owner = test.filter(loader -> loader.defines(name)).orElseThrow(() -> missing);
            hasClassOfTest = true;
            return owner.loadClass(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        URL url = super.findResource(name.replace('.', '/') + ".class");
        try (InputStream in = url == null ? InputStream.nullInputStream() : url.openStream()) {
            byte[] original = in.readAllBytes();
            if (new String(original, StandardCharsets.ISO_8859_1).contains("java/net/http/HttpClient")) {
                usesHttpClients = true;
            }
            Optional<byte[]> guarded = url == null ? Optional.empty() : guardCalls.addedTo(name, original);
            Optional<byte[]> code =
                    ChannelStreams.redirected(guarded.orElse(original)).or(() -> guarded);
            if (Databases.ARE_USED && url != null) {
                Optional<byte[]> patched = Databases.patched(name, code.orElse(original));
                code = patched.isPresent() ? patched : code;
            }
            return code.isEmpty()
                    ? super.findClass(name)
                    : defineClass(
                            name, code.get(), 0, code.get().length, new CodeSource(getURLs()[0], (CodeSigner[]) null));
        } catch (IOException e) {
            throw new UncheckedIOException(url + " cannot be read", e);
        }
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        test.ifPresent(loader -> HiddenGuard.opens(loader.findResource(name)));
        return super.getResourceAsStream(name);
    }

    /** As under Maven, a resource of the project hides that of a library. */
    @Override
    public URL findResource(String name) {
        return test.map(loader -> loader.findResource(name)).orElseGet(() -> super.findResource(name));
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        if (Databases.hides(name)) {
            return Collections.emptyEnumeration();
        }
        List<URL> all = Collections.list(super.findResources(name));
        test.map(loader -> loader.findResource(name)).ifPresent(all::addFirst);
        return Collections.enumeration(all);
    }
}
