package dev.assay.grader.course.workflow;

import dev.assay.grader.input.io.Parallel;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import javax.sql.DataSource;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.matcher.ElementMatchers;
import org.mockito.Mockito;
import org.mockito.ScopedMock;
import org.mockito.stubbing.Answer;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteDataSource;

/**
 * Makes one database call or file write of this thread fail. It wraps the real drivers below the connection pool, so
 * the pool and the drivers react as they do to a real failure.
 */
final class FaultyMachine implements AutoCloseable {
    private static final String FULL = "No space left on device";
    private static final String HOOK = "assay.test.fileWrites";

    static {
        // A static mock would also intercept every read, which is too slow.
        ByteBuddyAgent.install();
        new ByteBuddy()
                .decorate(Files.class)
                .visit(Advice.to(FileHook.class)
                        .on(ElementMatchers.isPublic()
                                .and(ElementMatchers.nameMatches("(write|create|copy|move|delete|newOutput).*"))))
                .make()
                .load(null, ClassReloadingStrategy.fromInstalledAgent());
    }

    /** Is copied into {@link Files}, which can reach this class only through the system properties. */
    static final class FileHook {
        private FileHook() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static Object[] enter(@Advice.Origin Method method, @Advice.AllArguments Object[] arguments) throws Throwable {
            return System.getProperties().get(HOOK) instanceof InvocationHandler hook
                    ? (Object[]) hook.invoke(null, method, arguments)
                    : null;
        }

        @Advice.OnMethodExit
        @SuppressWarnings("UnusedVariable") // The assignment sets the return value.
        static void exit(
                @Advice.Enter Object[] replaced,
                @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object result) {
            if (replaced != null) {
                result = replaced[0];
            }
        }
    }

    /** When a call fails. A database has rolled back the transaction {@code MIDWAY}, and a file is half written. */
    enum Moment {
        BEFORE,
        MIDWAY,
        AFTER
    }

    /** A failure of the call with this index. A lasting one also hits later calls of the same kind, and so all retries. */
    record Fault(int index, Moment moment, boolean isLasting) {
        static final Fault NONE = new Fault(Integer.MAX_VALUE, Moment.BEFORE, false);
    }

    private interface Effect {
        Object run() throws Throwable;
    }

    private final Thread owner = Thread.currentThread();
    private final List<ScopedMock> mocks = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private Fault fault = Fault.NONE;
    private boolean isInCall;

    FaultyMachine(String url) {
        Answer<Object> connect = _ -> {
            Connection real = DriverManager.getConnection(url);
            return wrap(Connection.class, real, real, "");
        };
        for (Class<? extends DataSource> type : List.of(SQLiteDataSource.class, PGSimpleDataSource.class)) {
            mocks.add(Mockito.mockConstruction(
                    type, (source, _) -> Mockito.when(source.getConnection()).thenAnswer(connect)));
        }
        // Without other threads, the calls have a fixed order.
        mocks.add(Mockito.mockStatic(
                Parallel.class,
                call -> call.<List<Object>>getArgument(0).stream()
                        .map(call.<Function<Object, Object>>getArgument(2))
                        .toList()));
    }

    /** Runs work with a fault, and returns a description of each call that it made. */
    List<String> run(Fault next, Runnable work) {
        calls.clear();
        fault = next;
        InvocationHandler hook = (_, method, arguments) -> isExempt() ? null : new Object[] {onFile(method, arguments)};
        System.getProperties().put(HOOK, hook);
        try {
            work.run();
        } finally {
            fault = Fault.NONE;
            System.getProperties().remove(HOOK);
        }
        return List.copyOf(calls);
    }

    private boolean isExempt() {
        return isInCall || !Thread.currentThread().equals(owner);
    }

    private Object onFile(Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        Effect whole = () -> invoke(null, method, arguments);
        Effect half = () -> {
            if (!name.startsWith("write")) {
                return null;
            }
            Path file = (Path) whole.run();
            byte[] all = Files.readAllBytes(file);
            return Files.write(file, Arrays.copyOf(all, all.length / 2));
        };
        return intercept("file " + name, whole, half, IOException::new);
    }

    private Object wrap(Class<?> type, Object target, Connection real, String prepared) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            String sql = arguments != null && arguments[0] instanceof String text ? text : prepared;
            String name = method.getName();
            if (name.startsWith("execute")
                    || Set.of("commit", "rollback", "setAutoCommit").contains(name)) {
                return intercept(
                        name + " " + sql,
                        () -> invoke(target, method, arguments),
                        () -> rollBack(real),
                        SQLException::new);
            }
            Object result = invoke(target, method, arguments);
            return result instanceof Statement ? wrap(method.getReturnType(), result, real, sql) : result;
        });
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Without telling the driver, as SQLite does on a full disk. Outside a transaction, this may fail itself. */
    private static boolean rollBack(Connection real) throws SQLException {
        try (Statement statement = real.createStatement()) {
            return statement.execute("rollback");
        }
    }

    private Object intercept(String call, Effect whole, Effect midway, Function<String, Exception> failure)
            throws Throwable {
        if (isExempt()) {
            return whole.run();
        }
        int index = calls.size();
        calls.add(call);
        boolean fails = index == fault.index()
                || (fault.isLasting() && index > fault.index() && call.equals(calls.get(fault.index())));
        isInCall = true;
        try {
            if (!fails) {
                return whole.run();
            }
            if (fault.moment() != Moment.BEFORE
                    && (fault.moment() == Moment.AFTER ? whole : midway).run() instanceof AutoCloseable opened) {
                opened.close();
            }
            throw failure.apply(FULL);
        } finally {
            isInCall = false;
        }
    }

    @Override
    public void close() {
        mocks.forEach(ScopedMock::close);
    }
}
