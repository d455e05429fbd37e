package dev.assay.grader.cli;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.core.Grader;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The built program's cache, which CI prepares once. Tests that are not about caches share it. */
final class PreparedCache {
    private static final Pattern PROJECT_CACHE = Pattern.compile("/(assay/[0-9a-f]{16})");
    private static final CompilerPool COMPILERS = new CompilerPool();

    static {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(COMPILERS::close));
    }

    private PreparedCache() {}

    /** The start-up caches that exist. A test that starts few processes would not repay training another. */
    static AotCaches existing() {
        return AotCaches.postponedIn(Installation.fromSystemProperties().cache(), _ -> {});
    }

    /** Closing the compiler passes its warm process on to the next test in this JVM. */
    static Compiler compiler() {
        return COMPILERS.compiler(existing());
    }

    /** A grader with that compiler and the existing caches. Each submission gets a new test process. */
    static Grader grader(Installation program) {
        AotCaches caches = existing();
        return new Grader(program, caches, compiler(), Examiner.on(program, caches, _ -> {}));
    }

    /** Copies the metered libraries into another cache folder. Start-up caches are valid for one path only. */
    static void copyTo(Path cache) throws IOException {
        Files.createDirectories(cache);
        try (Stream<Path> files = Files.list(
                Files.createDirectories(Installation.fromSystemProperties().cache()))) {
            for (Path library :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                if (Files.notExists(cache.resolve(library.getFileName()))) {
                    Files.copy(library, cache.resolve(library.getFileName()));
                }
            }
        }
    }

    /** Copies them to where a student project's launcher looks, given this {@code XDG_CACHE_HOME}. */
    static void copyFor(Path project, Path cacheHome) throws IOException {
        Matcher folder = PROJECT_CACHE.matcher(Files.readString(project.resolve("assay")));
        if (!folder.find()) {
            throw new AssertionError("the launcher in %s names no cache folder".formatted(project));
        }
        copyTo(cacheHome.resolve(folder.group(1)));
    }
}
