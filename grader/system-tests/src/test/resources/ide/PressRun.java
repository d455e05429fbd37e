import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests with the plain JUnit launcher. Each argument is a folder with the files "class-path" and "methods". It gets
 * the file "order", and a file for each method with the status and the stack trace.
 */
public class PressRun {
    public static void main(String[] folders) throws Exception {
        for (String folder : folders) {
            Properties before = (Properties) System.getProperties().clone();
            run(Path.of(folder));
            System.setProperties(before);
        }
        System.exit(0);
    }

    private static void run(Path folder) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : Files.readAllLines(folder.resolve("class-path"))) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new));
        Thread.currentThread().setContextClassLoader(loader);
        var request = LauncherDiscoveryRequestBuilder.request().configurationParameter("jqwik.database", "");
        for (String place : Files.readAllLines(folder.resolve("methods"))) {
            Class<?> type = loader.loadClass(place.substring(0, place.indexOf('#')));
            for (var method : type.getDeclaredMethods()) {
                if (place.endsWith("#" + method.getName()) && method.getAnnotations().length > 0) {
                    request.selectors(DiscoverySelectors.selectMethod(type, method));
                }
            }
        }
        List<String> order = new ArrayList<>();
        List<String> results = new ArrayList<>();
        LauncherFactory.create().execute(request.build(), new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.getSource().orElse(null) instanceof MethodSource source) {
                    StringWriter trace = new StringWriter();
                    result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(trace)));
                    order.add(source.getClassName() + "#" + source.getMethodName());
                    results.add(result.getStatus() + " " + test.getDisplayName() + "\n" + trace);
                }
            }
        });
        Files.write(folder.resolve("order"), order);
        for (int i = 0; i < order.size(); i++) {
            Files.writeString(folder.resolve(order.get(i)), results.get(i));
        }
    }
}
