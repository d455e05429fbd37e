package dev.assay.grader.bytecode.compile;

import com.sun.source.util.JavacTask;
import dev.assay.grader.input.junit.LabTools;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import javax.annotation.processing.Processor;

/**
 * Adds Lombok to a compilation, inside the compiler process. Lombok gets the lab's settings as a text, and never looks
 * for a {@code lombok.config} on disk.
 */
final class LombokProcessor {
    private static final String SETTINGS = "lombok.core.configuration.";

    private LombokProcessor() {}

    /** The option of javac that says whether an order is compiled with a processor. */
    static String option(CompilerProtocol.Order order) {
        return order.lombokConfig().isPresent() ? "-proc:full" : "-proc:none";
    }

    /** Makes Lombok the task's only processor, if the order asks for it. javac then searches for no other. */
    static void addTo(JavacTask task, CompilerProtocol.Order order) throws IOException {
        if (order.lombokConfig().isEmpty()) {
            return;
        }
        try {
            configure(order.lombokConfig().get());
            task.setProcessors(List.of(Class.forName("lombok.javac.apt.LombokProcessor")
                    .asSubclass(Processor.class)
                    .getConstructor()
                    .newInstance()));
        } catch (ReflectiveOperationException e) {
            throw new IOException("Lombok cannot be started", e);
        }
    }

    private static void configure(String text) throws ReflectiveOperationException {
        Class<?> fileType = Class.forName(SETTINGS + "ConfigurationFile");
        Class<?> parserType = Class.forName(SETTINGS + "ConfigurationParser");
        Class<?> reporterType = Class.forName(SETTINGS + "ConfigurationProblemReporter");
        Class<?> readerType = Class.forName(SETTINGS + "ConfigurationFileToSource");
        Class<?> factoryType = Class.forName(SETTINGS + "ConfigurationResolverFactory");
        // The parser knows only the keys that have been loaded.
        Class.forName(SETTINGS + "ConfigurationKeysLoader$LoaderLoader")
                .getMethod("loadAllConfigurationKeys")
                .invoke(null);
        Object file = fileType.getMethod("fromCharSequence", String.class, CharSequence.class, long.class)
                .invoke(null, LabTools.LOMBOK_CONFIG, text, 0L);
        Object parser = parserType
                .getConstructor(reporterType)
                .newInstance(reporterType.getField("CONSOLE").get(null));
        Object source = Class.forName(SETTINGS + "SingleConfigurationSource")
                .getMethod("parse", fileType, parserType)
                .invoke(null, file, parser);
        Object resolver = Class.forName(SETTINGS + "BubblingConfigurationResolver")
                .getConstructor(fileType, readerType)
                .newInstance(file, returning(source, readerType));
        Class.forName("lombok.core.LombokConfiguration")
                .getMethod("overrideConfigurationResolverFactory", factoryType)
                .invoke(null, returning(resolver, factoryType));
    }

    /** An instance of an interface whose only method always returns this value. */
    private static Object returning(Object value, Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> value);
    }
}
