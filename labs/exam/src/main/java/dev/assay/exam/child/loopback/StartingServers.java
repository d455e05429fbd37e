package dev.assay.exam.child.loopback;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Keeps the machine's load from deciding a verdict. Many tests start a server, sleep briefly and connect. If the port has
 * no listener yet while another thread of the test is running, the connection stays pending. It is refused once no
 * thread runs any more, or at a limit. This happens once for each port and test, and never after a listener has closed.
 */
final class StartingServers {
    /** What all of a test's unsuccessful waits may take. Unlike elapsed time, CPU time does not depend on load. */
    private static final Duration MAX_CPU = Duration.ofSeconds(2);

    /** A server that needs longer to start keeps loading classes, unlike a thread that merely polls. */
    private static final Duration MAX_CPU_WITHOUT_LOADING = Duration.ofMillis(500);

    private static final Duration MAX_ELAPSED = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(5);

    /** A thread that another has just woken looks idle until it is scheduled. */
    private static final int IDLE_LOOKS = 10;

    /** The class of the JDK's service threads, such as its pollers. They wait in native code, and so seem to run. */
    private static final String SERVICE_THREAD = "jdk.internal.misc.InnocuousThread";

    private final Network network;
    private final Predicate<Thread> isOfTest;
    private final BooleanSupplier hasTime;
    private final Set<Integer> settledPorts = new HashSet<>();

    /** For each port, the connections that wait for it, with the threads that began them. */
    private final Map<Integer, Map<Connection, Thread>> pending = new HashMap<>();

    private volatile long wastedCpuNanos;

    StartingServers(Network network, Predicate<Thread> isOfTest, BooleanSupplier hasTime) {
        this.network = network;
        this.isOfTest = isOfTest;
        this.hasTime = hasTime;
    }

    void beginTest() {
        settledPorts.clear();
        wastedCpuNanos = 0;
    }

    /** Must be called without the network's monitor, because a student's thread may override {@code getState}. */
    boolean isAnotherThreadActive() {
        // A thread may be blocked on the class loader that the caller has just used.
        long active = count(List.of(Thread.currentThread()), Set.of(Thread.State.RUNNABLE, Thread.State.BLOCKED));
        // A virtual thread's own carrier is among them.
        return active > (Thread.currentThread().isVirtual() ? 1 : 0);
    }

    private long count(List<Thread> excluded, Set<Thread.State> states) {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        return Arrays.stream(threads, 0, root.enumerate(threads))
                .filter(thread -> !(thread instanceof Watcher) && isOfTest.test(thread))
                .filter(thread -> !thread.getClass().getName().equals(SERVICE_THREAD))
                .filter(thread -> excluded.stream().noneMatch(one -> one.threadId() == thread.threadId()))
                .filter(thread -> states.contains(thread.getState()))
                .count();
    }

    /** Lets a connection wait, unless its port has had its turn. This and the next methods need the monitor. */
    boolean hold(Connection connection) {
        int port = connection.remote.getPort();
        if (!pending.containsKey(port)) {
            if (wastedCpuNanos >= MAX_CPU.toNanos() || !settledPorts.add(port)) {
                return false;
            }
            pending.put(port, new LinkedHashMap<>());
            new Watcher(pending.get(port)).start();
        }
        pending.get(port).put(connection, Thread.currentThread());
        return true;
    }

    boolean isHolding() {
        return !pending.isEmpty();
    }

    void withdraw(Connection connection) {
        pending.computeIfPresent(connection.remote.getPort(), (_, waiting) -> {
            waiting.remove(connection);
            return waiting.isEmpty() ? null : waiting;
        });
    }

    void listening(int port) throws SocketException {
        for (Connection connection :
                List.copyOf(pending.getOrDefault(port, Map.of()).keySet())) {
            if (connection.tryConnect()) {
                withdraw(connection);
            }
        }
    }

    void closed(int port) {
        settledPorts.add(port);
    }

    /** Refuses the connections to one port when they have waited in vain. */
    private final class Watcher extends Thread {
        private final Map<Connection, Thread> waiting;
        private long loadedClasses;
        private long cpuAtLastLoadNanos;

        Watcher(Map<Connection, Thread> waiting) {
            super(null, null, "starting server", 0, false);
            this.waiting = waiting;
            setDaemon(true);
        }

        @Override
        public void run() {
            var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            long startCpuNanos = system.getProcessCpuTime();
            long end = System.nanoTime() + MAX_ELAPSED.toNanos();
            long cpuNanos = 0;
            try {
                for (int idleLooks = 0; idleLooks < IDLE_LOOKS && end - System.nanoTime() > 0; ) {
                    LockSupport.parkNanos(INTERVAL.toNanos());
                    List<Thread> clients = clients();
                    cpuNanos = system.getProcessCpuTime() - startCpuNanos;
                    if (clients.isEmpty() || isInVain(cpuNanos) || !hasTime.getAsBoolean()) {
                        return;
                    }
                    idleLooks = count(clients, Set.of(State.RUNNABLE)) > 0 ? 0 : idleLooks + 1;
                }
            } finally {
                refuseAll(cpuNanos);
            }
        }

        private boolean isInVain(long cpuNanos) {
            long classes = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
            if (classes != loadedClasses) {
                loadedClasses = classes;
                cpuAtLastLoadNanos = cpuNanos;
            }
            boolean isSpinning = cpuNanos - cpuAtLastLoadNanos >= MAX_CPU_WITHOUT_LOADING.toNanos();
            return isSpinning || wastedCpuNanos + cpuNanos >= MAX_CPU.toNanos();
        }

        private List<Thread> clients() {
            synchronized (network) {
                return List.copyOf(waiting.values());
            }
        }

        private void refuseAll(long cpuNanos) {
            synchronized (network) {
                wastedCpuNanos = wastedCpuNanos + (waiting.isEmpty() ? 0 : cpuNanos);
                List.copyOf(waiting.keySet()).forEach(Connection::refuse);
            }
        }
    }
}
