package dev.assay.grader.input.io;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;

/**
 * Finds Assay's own jars. A class's code source cannot be used for that: a class from a start-up cache keeps the path at
 * which the cache was made, even after the installation has been moved or copied.
 */
public final class JarLocation {
    private JarLocation() {}

    /**
     * The jar or folder on this process's class path that has a class.
     *
     * @throws IllegalStateException if the class is not in a file, as a class of the JDK is not
     */
    public static Path of(Class<?> type) {
        String name = type.getName().replace('.', '/') + ".class";
        URL url = type.getResource("/" + name);
        if (url == null || !url.getProtocol().matches("jar|file")) {
            throw new IllegalStateException(type.getName() + " is not in a jar or a folder, but at " + url);
        }
        try {
            if (url.openConnection() instanceof JarURLConnection jar) {
                return Path.of(jar.getJarFileURL().toURI());
            }
            return Path.of(url.toURI())
                    .resolve("../".repeat(Path.of(name).getNameCount()))
                    .normalize();
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("the jar of " + type.getName() + " cannot be found", e);
        }
    }
}
