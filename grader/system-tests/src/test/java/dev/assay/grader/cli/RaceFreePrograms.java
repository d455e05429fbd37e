package dev.assay.grader.cli;

import java.util.List;
import java.util.Random;

/**
 * Generates method bodies for {@link ThreadsIT} that are free of races and deadlocks by construction. Every template
 * runs its {@code BODY} exactly once, after everything before the template and before everything after it, so templates
 * can be nested and chained freely. The innermost bodies increment a plain field. In a template, {@code #} stands for a
 * number that makes its names unique.
 */
final class RaceFreePrograms {
    /** Ways to create the thread {@code t#} for the task {@code r#}. */
    private static final List<String> THREADS = List.of(
            "new Thread(r#)",
            "Thread.ofPlatform().daemon().unstarted(r#)",
            "new Thread() { public void run() { r#.run(); } }",
            "new Thread() { public synchronized void run() { r#.run(); } }");

    private static final List<String> JOINS = List.of(
            "t#.join();",
            "t#.join(java.time.Duration.ofMinutes(1));",
            "TimeUnit.MINUTES.timedJoin(t#, 1);",
            "while (t#.isAlive()) t#.join(1);",
            "synchronized (t#) { while (t#.isAlive()) t#.wait(); }");

    /** Ways to run the task {@code r#} in another thread, and to clean up afterwards. */
    private static final List<List<String>> LAUNCHERS = List.of(
            List.of("", "Thread.startVirtualThread(r#);", ""),
            List.of(
                    "var e# = Executors.newFixedThreadPool(1); e#.submit(() -> {}).get();",
                    "e#.execute(r#);",
                    "e#.close();"),
            List.of("var e# = new ForkJoinPool(2);", "CompletableFuture.runAsync(r#, e#);", "e#.close();"),
            List.of(
                    "var e# = Executors.newScheduledThreadPool(1);",
                    "e#.schedule(r#, 1, TimeUnit.MILLISECONDS);",
                    "e#.close();"),
            List.of(
                    "var e# = new Timer(true);",
                    "e#.schedule(new TimerTask() { public void run() { r#.run(); } }, 1);",
                    "e#.cancel();"));

    /** A synchronizer, the call that signals through it, and the call that waits for the signal. */
    private static final List<List<String>> SIGNALS = List.of(
            List.of("new CountDownLatch(1)", "s#.countDown();", "s#.await();"),
            List.of("new Semaphore(0)", "s#.release();", "s#.acquire();"),
            List.of("new CompletableFuture<Integer>()", "s#.complete(1);", "s#.get();"),
            List.of("new Phaser(1)", "s#.arrive();", "s#.awaitAdvance(0);"),
            List.of("new LinkedTransferQueue<Integer>()", "s#.add(1);", "s#.take();"),
            List.of("new AtomicLong()", "s#.incrementAndGet();", "while (s#.get() == 0) Thread.sleep(1);"),
            List.of(
                    "new ConcurrentHashMap<Integer, Integer>()",
                    "s#.put(1, 1);",
                    "while (s#.get(1) == null) Thread.sleep(1);"),
            List.of("new Object() { volatile boolean set; }", "s#.set = true;", "while (!s#.set) Thread.sleep(1);"));

    private static final List<String> SOURCES = List.of(
            "IntStream.range(0, 8).boxed()",
            "Stream.iterate(0, i# -> i# < 8, i# -> i# + 1)",
            "Arrays.stream(new Integer[] {0, 1, 2, 3, 4, 5, 6, 7})");

    private static final List<String> STAGES =
            List.of("", ".map(i# -> i#)", ".sorted()", ".limit(7)", ".takeWhile(i# -> i# < 7)");

    /** Operations that pass the elements of a parallel stream to {@code c#} one after another. */
    private static final List<String> TERMINALS = List.of(
            ".forEachOrdered(c#::accept)",
            ".toList().forEach(c#::accept)",
            ".gather(Gatherers.fold(() -> 0, (a#, i#) -> { c#.accept(i#); return a#; })).toList()");

    private static final List<String> STAMPED_LOCKS = List.of("new StampedLock()", "new StampedLock() {}");

    private static final List<String> OTHERS = List.of(
            "both(() -> { BODY }, () -> v++);",
            "try (var e# = Executors.newFixedThreadPool(2)) { e#.submit(() -> { BODY return 0; }).get(); }",
            "var q# = new SynchronousQueue<Integer>(); both(() -> { n *= 1; q#.put(1); }, () -> { q#.take(); BODY });",
            "synchronized (new Object()) { Thread.sleep(1); BODY }",
            "var l# = new ReentrantLock(); both(() -> { l#.lock(); BODY l#.unlock(); }, () -> { l#.lock(); n *= 1; l#.unlock(); });");

    private final Random random;
    private int names;
    private int increments;

    RaceFreePrograms(long seed) {
        random = new Random(seed);
    }

    /** The body of a method that returns 2. */
    String next() {
        increments = 0;
        String body = statement(2);
        return body + " return n + 2 - " + increments + ";";
    }

    private String statement(int depth) {
        increments++;
        if (depth == 0) {
            return "n++;";
        }
        String template = switch (random.nextInt(5)) {
            case 0 -> thread();
            case 1 -> handOff();
            case 2 -> stream();
            case 3 -> optimisticRead();
            default -> pick(OTHERS);
        };
        return "{ n++; " + template.replace("#", "" + names++).replace("BODY", statement(depth - 1)) + " n *= 1; }";
    }

    private String thread() {
        String run = "t#.start(); " + pick(JOINS);
        return "Runnable r# = unchecked(() -> { BODY }); Thread t# = " + pick(THREADS) + "; "
                + (random.nextBoolean() ? run : "synchronized (t#) { " + run + " }");
    }

    private String handOff() {
        List<String> launcher = pick(LAUNCHERS);
        List<String> signal = pick(SIGNALS);
        return "var s# = %s; Runnable r# = unchecked(() -> { BODY %s }); %s n *= 1; %s %s n *= 1; %s"
                .formatted(
                        signal.get(0),
                        anywhere(signal.get(1), "Signal"),
                        launcher.get(0),
                        anywhere(launcher.get(1), "Launch"),
                        signal.get(2),
                        launcher.get(2));
    }

    /** Runs a statement that does not wait, either directly or in a static initializer. */
    private String anywhere(String statement, String name) {
        return random.nextBoolean()
                ? statement
                : "class @Task# { static Runnable task; } class @# { static { @Task#.task.run(); } }".replace("@", name)
                        + " %sTask#.task = () -> { %s }; new %1$s#();".formatted(name, statement);
    }

    private String stream() {
        return "java.util.function.IntConsumer c# = k# -> { n *= 1; if (k# == 3) unchecked(() -> { BODY }).run(); }; "
                + pick(SOURCES) + ".parallel()" + pick(STAGES) + pick(TERMINALS) + ";";
    }

    private String optimisticRead() {
        return "var l# = " + pick(STAMPED_LOCKS)
                + "; both(() -> { long s# = l#.writeLock(); BODY l#.unlockWrite(s#); },"
                + " () -> { long s# = l#.tryOptimisticRead(); int x# = 0; if ("
                + "(x# += n) >= 0 && l#.validate(s#) && ".repeat(1 + random.nextInt(3))
                + "true) return; s# = l#.readLock(); x# = n; l#.unlockRead(s#); });";
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
