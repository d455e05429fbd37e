package dev.assay.exam.child.junit;

import dev.assay.exam.child.loading.SolutionLoader;
import dev.assay.exam.child.loopback.ChannelStreams;
import dev.assay.exam.child.loopback.UnsupportedCall;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.timeouts.JupiterTimeouts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Defines the tests of a JUnit lab together with the submission, because tests use package-private members. Each test
 * gets a new loader, and with it fresh static fields.
 */
final class JUnitLoader extends ClassLoader {
    /** A submission cannot declare classes in these packages, so those that come with it are the grader's probes. */
    private static final String GRADER = "dev.assay.";

    private static final String TEST_PROCESS = "dev.assay.exam.";
    private static final String TIMEOUTS = JupiterTimeouts.class.getPackageName() + ".";
    private static final String EXTENSIONS = "META-INF/services/org.junit.jupiter.api.extension.Extension";
    private static final String CLASS = ".class";

    final StartUpCost startUp = new StartUpCost();
    private final SortedMap<String, byte[]> entries;
    private final List<String> prefixes;
    private final Optional<PrivateFolder> folder;
    private final GuardCalls guardCalls;
    private final Optional<ProbeCalls> probeCalls;

    /**
     * Creates a loader.
     *
     * @param entries the classes and resources of an order
     * @param withOwnTests whether the student's own tests are visible
     * @param folder where the resources are in the standard runtime
     */
    JUnitLoader(
            SortedMap<String, byte[]> entries,
            boolean withOwnTests,
            Optional<PrivateFolder> folder,
            GuardCalls guardCalls,
            Optional<ProbeCalls> probeCalls,
            ClassLoader parent) {
        super(SolutionLoader.SUBMISSION, parent);
        this.entries = entries;
        this.folder = folder;
        this.guardCalls = guardCalls;
        this.probeCalls = probeCalls;
        this.prefixes = withOwnTests
                ? List.of("", ExaminationOrder.OWN_CLASS, ExaminationOrder.TEST_CLASS)
                : List.of("", ExaminationOrder.TEST_CLASS);
        // Maven and Gradle run tests with assertions enabled.
        setDefaultAssertionStatus(true);
    }

    /** Sets the lab's system properties, and lets probes take {@code System.out} before a test can replace it. */
    void prepareTest() throws ClassNotFoundException {
        entries.subMap(ExaminationOrder.PROPERTY, ExaminationOrder.PROPERTY + Character.MAX_VALUE)
                .forEach((key, value) -> System.setProperty(
                        key.substring(ExaminationOrder.PROPERTY.length()), new String(value, StandardCharsets.UTF_8)));
        for (String name : entries.subMap(GRADER, GRADER + Character.MAX_VALUE).keySet()) {
            Class.forName(name, true, this);
        }
    }

    /** Looks at its own classes first: a name that the allow-list check took for the student's must mean that class. */
    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        Optional<byte[]> bytes = classFile(name);
        if (bytes.isPresent()) {
            byte[] guarded = guardCalls.addedTo(name, bytes.get()).orElse(bytes.get());
            byte[] redirected =
                    folder.flatMap(_ -> ChannelStreams.redirected(guarded)).orElse(guarded);
            byte[] code =
                    probeCalls.map(calls -> calls.addedTo(name, redirected)).orElse(redirected);
            Class<?> defined = defineClass(name, code, 0, code.length);
            startUp.defined(defined, bytes.get().length);
            return defined;
        }
        boolean isCalledByRewrittenCode = name.startsWith(TIMEOUTS)
                || name.equals(HiddenGuard.class.getName())
                || (probeCalls.isPresent() && name.equals(RunningProbe.class.getName()))
                || name.equals(EscapedException.class.getName())
                || name.equals(HttpClients.class.getName())
                || name.equals(UnsupportedCall.class.getName())
                || name.equals(ChannelStreams.class.getName());
        if (name.startsWith(TEST_PROCESS) && !isCalledByRewrittenCode) {
            throw new ClassNotFoundException(name);
        }
        return getParent().loadClass(name);
    }

    boolean defines(String name) {
        return classFile(name).isPresent();
    }

    private Optional<byte[]> classFile(String name) {
        return prefixes.stream()
                .filter(prefix -> entries.containsKey(prefix + name))
                .findFirst()
                .map(prefix -> entries.get(prefix + name));
    }

    @Override
    protected URL findResource(String name) {
        // In the standard runtime, student code may read resources, so only its own class files are among them.
        if (folder.isPresent()
                && !(name.endsWith(CLASS)
                        && name.indexOf(':') < 0
                        && entries.containsKey(name.substring(0, name.length() - CLASS.length())
                                .replace('/', '.')))) {
            return folder.get().resource(name);
        }
        Optional<byte[]> contents = name.endsWith(CLASS)
                ? classFile(name.substring(0, name.length() - CLASS.length()).replace('/', '.'))
                : Optional.ofNullable(entries.get(ExaminationOrder.RESOURCE + name));
        return contents.map(bytes -> url(name, bytes)).orElse(null);
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        HiddenGuard.opens(findResource(name));
        return super.getResourceAsStream(name);
    }

    /** Registers Assay's extension for timeouts with JUnit, and none that a library or a test's resources name. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.equals(EXTENSIONS)
                ? Collections.enumeration(
                        List.of(url(name, JupiterTimeouts.class.getName().getBytes(StandardCharsets.UTF_8))))
                : super.getResources(name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        // The libraries' loader has listed this loader's resource already.
        URL own = getParent() instanceof LibraryLoader ? null : findResource(name);
        return Collections.enumeration(Optional.ofNullable(own).stream().toList());
    }

    private static URL url(String name, byte[] bytes) {
        try {
            return URL.of(new URI("resource", null, "/" + name, null), new URLStreamHandler() {
                @Override
                protected URLConnection openConnection(URL url) {
                    return new URLConnection(url) {
                        @Override
                        public void connect() {}

                        @Override
                        public InputStream getInputStream() {
                            return new ByteArrayInputStream(bytes);
                        }
                    };
                }
            });
        } catch (URISyntaxException | MalformedURLException e) {
            throw new IllegalArgumentException("the resource name " + name + " cannot be part of a URL", e);
        }
    }
}
