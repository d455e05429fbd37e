package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Fuel;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;

/**
 * Replaces {@link ResourceBundle#getBundle} for student code in the standard runtime. It reads only properties files,
 * and caches nothing, so a bundle cannot outlive the test that could see its file.
 */
public final class PropertyBundles {
    private static final ResourceBundle.Control UNCACHED_PROPERTIES = new ResourceBundle.Control() {
        @Override
        public List<String> getFormats(String baseName) {
            return FORMAT_PROPERTIES;
        }

        @Override
        public long getTimeToLive(String baseName, Locale locale) {
            return TTL_DONT_CACHE;
        }
    };

    private PropertyBundles() {}

    public static ResourceBundle getBundle(String name) {
        return getBundle(name, Locale.getDefault());
    }

    /** During a test, the system class loader is that of the submission. */
    public static ResourceBundle getBundle(String name, Locale locale) {
        return getBundle(name, locale, ClassLoader.getSystemClassLoader());
    }

    /** Stops the test as a forbidden call if the bundle is a class of the submission. */
    public static ResourceBundle getBundle(String name, Locale locale, ClassLoader loader) {
        try {
            return ResourceBundle.getBundle(name, locale, loader, UNCACHED_PROPERTIES);
        } catch (MissingResourceException missing) {
            if (isVisibleBundleClass(name, loader)) {
                throw Fuel.forbidden();
            }
            throw missing;
        }
    }

    /** The class files of tests are no resources, so they are never looked up. No class is initialized. */
    private static boolean isVisibleBundleClass(String name, ClassLoader loader) {
        try {
            return loader.getResource(name.replace('.', '/') + ".class") != null
                    && ResourceBundle.class.isAssignableFrom(Class.forName(name, false, loader));
        } catch (ClassNotFoundException notABinaryName) {
            return false;
        }
    }
}
