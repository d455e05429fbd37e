package dev.assay.simulator.threads;

/** Replaces {@link ThreadGroup} and the JDK's thread containers in the library's pools. It keeps track of nothing. */
public class SimulatedThreadGroup extends SimulatedObject {
    public SimulatedThreadGroup(boolean isShared) {}

    public SimulatedThreadGroup(SimulatedThreadGroup parent, String name) {}

    public static SimulatedThreadGroup create(String name) {
        return new SimulatedThreadGroup(true);
    }

    public static Object registerContainer(SimulatedThreadGroup container) {
        return container;
    }

    public static void deregisterContainer(Object key) {}

    public SimulatedThreadGroup getParent() {
        return null;
    }

    public void start(SimulatedThread thread) {
        SimulatedThread.launch(thread);
    }

    public void close() {}
}
