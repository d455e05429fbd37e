package dev.assay.grader.admit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.compile.TinyLab;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What may run and what may not, and what is said about it. */
class AdmissionCheckTest {
    @TempDir
    static Path temp;

    private static Compiler.Contract contract;
    private static Compiler compiler;
    private static AdmissionCheck gate;

    @BeforeAll
    static void lab() {
        contract = TinyLab.contract(temp);
        compiler = new Compiler();
        gate = new AdmissionCheck(contract.classPath(), TinyLab.runtime(), contract.entry());
    }

    @AfterAll
    static void end() {
        compiler.close();
    }

    private static Admission admit(Map<String, String> sources) {
        return switch (compiler.compile(TinyLab.submission(sources), contract)) {
            case Compiled.Diagnostics none -> throw new AssertionError(none.diagnostics().toString());
            case Compiled.Classes classes -> gate.admit(classes);
        };
    }

    private static Admission admitMembers(String members) {
        return admit(Map.of("tiny/More.java",
                "package tiny; import java.math.*; import java.time.*; import java.util.*; import java.util.function.*;"
                        + " import java.util.regex.*; class More {\n" + members + "\n}\n"));
    }

    private static void assertAdmitted(Admission admission) {
        if (admission instanceof Admission.Refused none) {
            throw new AssertionError(none.refusals().toString());
        }
    }

    private static List<Refusal> refusals(Admission admission) {
        return assertInstanceOf(Admission.Refused.class, admission).refusals();
    }

    static String allFeatures() throws IOException {
        try (InputStream in = AdmissionCheckTest.class.getResourceAsStream("AllFeatures.java.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void everything_that_the_compiler_makes_of_ordinary_code_is_admitted() throws IOException {
        assertAdmitted(admit(Map.of("tiny/AllFeatures.java", allFeatures())));
    }

    @Test
    void a_refusal_names_place_thing_and_way_out() {
        assertEquals(
                List.of(new Refusal(
                        "tiny/More.java",
                        3,
                        Refusal.Rule.UNLISTED,
                        "java.lang.System.currentTimeMillis may not be used: it reads the real clock, and would differ"
                                + " from run to run",
                        "a time that your lab hands you: here is no clock")),
                refusals(admitMembers("long now() {\n    return System.currentTimeMillis();\n}")));
    }

    @Test
    void a_refusal_in_a_program_of_ones_own_says_that_it_can_be_left_out() {
        String program = "static void main(String[] words) {\n    System.out.println(System.currentTimeMillis());\n}";
        assertEquals(
                "a time that your lab hands you: here is no clock; or leave this file out, if its main method is only for "
                        + "trying things",
                refusals(admitMembers(program)).getFirst().instead());
    }

    @Test
    void a_class_that_is_not_listed_is_refused_once_a_line() {
        String why = "java.util.Timer may not be used: it is a thread";
        String instead = "nothing: here no time passes";
        assertEquals(
                List.of(
                        new Refusal("tiny/More.java", 2, Refusal.Rule.UNLISTED, why, instead),
                        new Refusal("tiny/More.java", 3, Refusal.Rule.UNLISTED, why, instead)),
                refusals(admitMembers("void start() { Timer t = new Timer(); t.cancel();\n}"
                        + " void twice() { new Timer().cancel(); new Timer().cancel(); }")));
    }

    @Test
    void a_refusal_names_the_source_that_was_handed_in_wherever_it_lay() {
        assertEquals("loose/File.java", refusals(admit(Map.of("loose/File.java",
                "package tiny.sub; class File { Object o = new Thread(); }"))).getFirst().file());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "System.nanoTime();",
                "System.exit(1);",
                "Runtime.getRuntime().halt(1);",
                "System.getenv(\"X\");",
                "System.getProperty(\"X\");",
                "System.setProperty(\"X\", \"Y\");",
                "Thread.sleep(1);",
                "new Thread(() -> {}).start();",
                "Thread.ofVirtual();",
                "Class.forName(\"x\");",
                "More.class.getClassLoader();",
                "getClass().getDeclaredFields();",
                "More.class.getResourceAsStream(\"x\");",
                "getClass().getModule();",
                "java.lang.invoke.MethodHandles.lookup();",
                "new java.io.File(\"x\").exists();",
                "java.nio.file.Files.exists(java.nio.file.Path.of(\"x\"));",
                "new java.net.Socket();",
                "System.setOut(null);",
                "System.in.read();",
                "System.out.close();",
                "new java.io.PrintStream(\"x\");",
                "Integer.getInteger(\"x\");",
                "Long.getLong(\"x\");",
                "Boolean.getBoolean(\"x\");",
                "Arrays.parallelSort(new int[1]);",
                "java.util.concurrent.TimeUnit.SECONDS.sleep(1);",
                "java.time.LocalDate.EPOCH.datesUntil(null);",
                "java.time.ZonedDateTime.parse(\"x\");",
                "java.util.stream.StreamSupport.stream(null, 0, true);",
                "new Scanner(new java.io.File(\"x\"));",
                "new Scanner(System.in);",
                "new java.io.PrintWriter(\"x\");",
                "java.time.InstantSource.system();",
                "java.time.Clock.systemUTC();",
                "java.time.Instant.now(java.time.Clock.systemUTC());",
                "java.security.MessageDigest.getInstance(\"MD5\", \"SUN\");",
                "java.nio.ByteBuffer.allocateDirect(1);",
                "java.util.concurrent.CompletableFuture.supplyAsync(() -> 1);",
                "IO.readln();",
                "java.util.random.RandomGenerator.getDefault();",
                "((java.util.random.RandomGenerator) null).ints();",
                "javax.crypto.Mac.getInstance(\"x\");",
                "java.util.stream.Gatherers.mapConcurrent(2, x -> x);",
                "new java.util.zip.Deflater().end();",
                "java.util.concurrent.ForkJoinPool.commonPool();",
                "java.util.concurrent.CompletableFuture.runAsync(null);",
                "new WeakHashMap<Integer, Integer>();",
                "new Throwable().getStackTrace();",
                "StackWalker.getInstance();",
                "java.time.Year.now();",
                "java.time.Instant.now();",
                "java.time.LocalDate.now();",
                "new Date();",
                "java.time.chrono.IsoChronology.INSTANCE.dateNow();",
                "Locale.setDefault(Locale.ROOT);",
                "TimeZone.setDefault(null);",
                "new Formatter(\"file\");",
                "ServiceLoader.load(Runnable.class);",
                "ProcessHandle.current();",
                "new ProcessBuilder(\"x\").start();",
                "java.lang.ref.Cleaner.create();",
                "new java.lang.ref.WeakReference<>(this);",
                "new ClassLoader() {};",
                "new ThreadLocal<Integer>();",
                "java.lang.reflect.Array.newInstance(int.class, 1);",
                "Enum.EnumDesc.of(null, \"x\");",
                "java.lang.foreign.Arena.ofAuto();",
                "java.util.logging.Logger.getLogger(\"x\");",
                "new Timer();",
                "Runtime.version();",
                "System.loadLibrary(\"x\");",
                "System.console();",
                "Supplier<Long> now = System::nanoTime;",
                "IntFunction<Timer[]> threads = Timer[]::new;",
                "Object o = Timer.class;",
                "Object o = new Timer[1][];",
                "if ((Object) this instanceof Timer) {}",
                "try { run(); } catch (java.util.zip.ZipError e) {}",
                "Object o = (Timer) null;",
                "Runnable r = (Runnable & java.io.Serializable) () -> {};"
            })
    void what_is_not_on_the_list_is_refused_with_its_line_and_something_better(String statement) {
        List<Refusal> refusals = refusals(admitMembers("void run() throws Throwable {\n" + statement + "\n}"));
        for (Refusal refusal : refusals) {
            assertEquals("tiny/More.java", refusal.file());
            assertEquals(Refusal.Rule.UNLISTED, refusal.rule());
            assertTrue(refusal.line() == 3 || refusal.line() == 2 && refusal.message().contains("java.lang.Thread"),
                    refusals.toString());
            assertTrue(refusal.message().contains(" may not be used: ") || refusal.message().contains("serializable"),
                    refusal.message());
            assertFalse(refusal.instead().isBlank());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class T extends Thread {}",
                "interface T extends java.nio.channels.Channel {}",
                "class T implements Runnable, java.util.concurrent.Delayed { public void run() {} public int"
                        + " compareTo(java.util.concurrent.Delayed d) { return 1; } public long"
                        + " getDelay(java.util.concurrent.TimeUnit u) { return 1; } }",
                "java.util.concurrent.ExecutorService field;",
                "void take(Timer timer) {}",
                "ThreadLocal<Integer> give() { return null; }",
                "record T(java.util.concurrent.Executor pool) {}",
                "class T extends TimerTask { public void run() {} }",
                "@jdk.jfr.Name(\"x\") class T {}",
                "@jdk.jfr.Name(\"x\") int a;"
            })
    void types_that_are_not_listed_are_refused_wherever_they_stand(String member) {
        assertEquals(Refusal.Rule.UNLISTED, refusals(admitMembers(member)).getFirst().rule());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "native void a();                                | NATIVE    | a is native",
        "protected void finalize() {}              | FINALIZER | finalize() would be called whenever memory is "
            + "collected"
    })
    void natives_and_finalizers_are_refused(String member, Refusal.Rule rule, String message) {
        Refusal refusal = refusals(admitMembers(member)).getFirst();
        assertEquals(rule, refusal.rule());
        assertEquals(message, refusal.message());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "static int a; void use() { a++; }",
        "static volatile boolean a; void use() { a = true; }",
        "private static transient long a = 5; void use() { a += 2; }",
        "static final int[] a = {1, 2}; void use() { a[0]++; }",
        "static final int[] a = {1, 2}; void use() { int[] b = a; for (int i = 0; i < 2; i++) { b[i] = i;"
            + " b = b.length > 3 ? new int[1] : b; } }",
        "static final int[] a = {1, 2}; void use() { change(3, 4L, a); } void change(int x, long y, int[]"
            + " b) { b[x]++; }",
        "static final int[] a = {1, 2}; int[] use() { return a; }",
        "static final int[] a = {1, 2}; int[] b; void use() { b = a; }",
        "static final int[] a = {1, 2}; void use() { Arrays.fill(a, 3); }",
        "static final int[] a = {1, 2}; void use() { System.arraycopy(new int[1], 0, a, 0, 1); }",
        "static final int[] a = {1, 2}; void use(int[][] b) { b[0] = a; }",
        "static final int[] a = {1, 2}; void use(List<int[]> b) { b.add(a); }",
        "static final int[] a = {1, 2}; IntConsumer use() { int[] b = a; return x -> b[0] = x; }",
        "static final int[] a = {1, 2}; void use() { try { run(); } catch (RuntimeException e) { } finally"
            + " { a[1] = 3; } } void run() {}",
        "static final char[] a = {'x'}; void use() { \"y\".getChars(0, 1, a, 0); }",
        "static final byte[] a = {1}; void use() { Base64.getEncoder().encode(new byte[0], a); }",
        "static final StringBuilder a = new StringBuilder(); void use() { HexFormat.of().formatHex(a, new byte[1]); }",
        "static final Integer[] a = {1}; static final List<Integer> b = Arrays.asList(2); void use() { b.toArray(a); }",
        "interface Op { void run(int[] b); } static final int[] a = {1};"
            + " void use() { Op op = b -> b[0]++; op.run(a); }",
        "static final int[] a = {1}; void use() { Consumer<int[]> op = b -> b[0]++; op.accept(a); }",
        "static final int[][] a = {{1}}; void use() { a[0][0]++; }",
        "static final int[][] a = {{1}}; void use() { for (int[] b : a) { b[0] = 2; } }",
        "static final int[][] a = {{1}}; void use() { a.clone()[0][0]++; }",
        "static final int[][] a = {{1}}; void use() { Arrays.stream(a).forEach(b -> b[0]++); }",
        "static final int[][] a = {{1}}; void use() { Arrays.asList(a).get(0)[0]++; }",
        "static final List<Integer> a = new ArrayList<>(); void use() { a.add(1); }",
        "static final List<Integer> a = new ArrayList<>(); void use() { a.iterator().remove(); }",
        "static final List<Integer> a = new ArrayList<>(); void use() { a.subList(0, 1).clear(); }",
        "static final List<Integer> a = new ArrayList<>(); void use() { Collections.sort(a); }",
        "static final List<Integer> a = new ArrayList<>(); void use() { Consumer<Integer> c = a::add; }",
        "static final List<Integer> a = new ArrayList<>(); void use() { Supplier<List<Integer>> s = () ->"
            + " a; }",
        "static final List<Integer> a = new ArrayList<>(); void use() { ((List<Integer>) (Object)"
            + " Objects.requireNonNull(a)).add(1); }",
        "static final Map<Integer, Integer> a = new HashMap<>(); void use() { a.merge(1, 1, Integer::sum);"
            + " }",
        "static final Map<Integer, Integer> a = new HashMap<>(Map.of(1, 1)); void use() {"
            + " a.entrySet().iterator().next().setValue(2); }",
        "static final Map<String, List<Integer>> a = new HashMap<>(); static { a.put(\"x\", new"
            + " ArrayList<>()); } void use() { a.get(\"x\").add(1); }",
        "static final Map<String, List<Integer>> a = make(); static Map<String, List<Integer>> make() {"
            + " return new HashMap<>(); } void use() { new ArrayList<>(a.values()).get(0).add(1); }",
        "static final Map<String, List<Integer>> a = make(); static Map<String, List<Integer>> make() {"
            + " return new HashMap<>(); } void use() { a.forEach((k, v) -> v.add(1)); }",
        "static final Map<Integer, Integer> a = new LinkedHashMap<>(9, 1, true); int use() { return"
            + " a.get(1); }",
        "static final Map<Integer, Integer> a = make(); static Map<Integer, Integer> make() { return new"
            + " LinkedHashMap<>(9, 1, true); } int use() { return a.get(1); }",
        "static final Map<Integer, Integer> a = new Lru(); static class Lru extends LinkedHashMap<Integer,"
            + " Integer> { Lru() { super(9, 1, true); } } int use() { return a.get(1); }",
        "static final List<Object> a = new ArrayList<>(); static class F { static final int X = 1; static"
            + " { a.add(new int[1]); } } void use() { ((int[]) a.get(0))[0]++; }",
        "static final List<Object> a = new ArrayList<>(); static { var b = a; b.add(new int[1]); } void"
            + " use() { ((int[]) a.get(0))[0]++; }",
        "static final List<Object> a = new ArrayList<>(); static { (a == null ? List.<Object>of() :"
            + " a).add(new int[1]); } void use() { ((int[]) a.get(0))[0]++; }",
        "static final List<Object> a = new ArrayList<>(), b = Collections.unmodifiableList(a); static {"
            + " a.add(new int[1]); } void use() { ((int[]) b.get(0))[0]++; }",
        "static final List<Object> a = new ArrayList<>(); static final List<List<Object>> b = List.of(a);"
            + " static { b.get(0).add(new int[1]); } void use() { ((int[]) a.get(0))[0]++; }",
        "static final Object[] a = {new int[1]}; void use() { ((int[]) a[0])[0] = 1; }",
        "static final StringBuilder a = new StringBuilder(); void use() { a.append(1); }",
        "static class Box { int n; } static final Box a = new Box(); void use() { a.n++; }",
        "static class Box { int n; int next() { return n++; } } static final Box a = new Box(); int use()"
            + " { return a.next(); }",
        "static class Box { int n; public String toString() { return \"\" + n++; } } static final"
            + " List<Box> a = List.of(new Box()); String use() { return \"\" + a; }",
        "static class Box { int n; public int hashCode() { return n++; } } static final List<Box> a ="
            + " List.of(new Box()); int use() { return a.hashCode(); }",
        "static class Box extends AbstractList<Integer> { int n; public Integer get(int i) { return n++; }"
            + " public int size() { return 1; } } static final List<Integer> a ="
            + " Collections.unmodifiableList(new Box()); int use() { return a.get(0); }",
        "record R(int[] n) {} static final R a = new R(new int[1]); void use() { a.n()[0]++; }",
        "record R(List<Integer> n) {} static final R a = new R(new ArrayList<>()); void use() {"
            + " a.n.add(1); }",
        "static final List<int[]> a = List.of(new int[1]); void use() { a.get(0)[0] = 1; }",
        "static final List<int[]> a = List.of(new int[1]); void use() { for (int[] b : a) { b[0]++; } }",
        "static final List<Object> a = List.of(new More()); int n; void use() { ((More) a.getFirst()).n++;"
            + " }",
        "static final Supplier<int[]> a = childJars(); static Supplier<int[]> childJars() { int[] b = {1}; return ()"
            + " -> b; } void use() { a.get()[0]++; }",
        "static final IntSupplier a = new IntSupplier() { int n; public int getAsInt() { return n++; } };"
            + " int use() { return a.getAsInt(); }",
        "static final IntSupplier a; static { int[] b = {1}; a = () -> b[0]++; } int use() { return"
            + " a.getAsInt(); }",
        "static final IntSupplier a = new Random(1)::nextInt; int use() { return a.getAsInt(); }",
        "interface Op { int run(); } static final Op a; static { int[] b = {1}; a = () -> b[0]++; } int"
            + " use() { return a.run(); }",
        "static final Map<String, IntSupplier> a = new HashMap<>(); static { int[] b = {1}; a.put(\"x\","
            + " () -> b[0]++); } int use() { return a.get(\"x\").getAsInt(); }",
        "static final Comparator<Object> a = Comparator.comparing(make()); static <T> Function<T, Integer>"
            + " make() { int[] n = {1}; return t -> n[0]++; } int use() { return a.compare(1, 2); }",
        "static final Set<Object> a = new TreeSet<>(make()); static <T> Comparator<T> make() { int[] n ="
            + " {1}; return (x, y) -> n[0]++; } boolean use() { return a.contains(1); }",
        "enum E { A; int n; void use() { n++; } }",
        "enum E { A; final int[] n = {1}; int[] use() { return n; } }",
        "enum E { A(new int[1]); E(int[] a) { b = a; } final int[] b; } void use() { E.A.b[0]++; }",
        "enum E { A { int n; int next() { return n++; } }; abstract int next(); }",
        "enum E { A(make()); final IntSupplier n; E(IntSupplier s) { n = s; } static IntSupplier make() {"
            + " int[] n = {1}; return () -> n[0]++; } int use() { return n.getAsInt(); } }",
        "enum E { A(List.of()); final List<Integer> n; E(List<Integer> l) { n = new ArrayList<>(l); } void"
            + " use() { n.add(1); } }",
        "enum E { A { int b() { return n[0]++; } }; final int[] n; E() { this(new int[1]); } E(int[] a) {"
            + " n = a; } abstract int b(); }",
        "interface I { List<Integer> a = new ArrayList<>(); } void use() { I.a.add(1); }",
        "static final List<Integer> a; static { List<Integer> b = new ArrayList<>(); a = b; } void use() {"
            + " a.clear(); }",
        "static final Object a = true ? new int[1] : null; void use() { ((int[]) a)[0]++; }",
        "static final List<Object> a = List.of(make(), 1); static final int b; static { b = 5; } static"
            + " Object make() { return new int[1]; } void use() { ((int[]) a.get(0))[0]++; }",
        "sealed interface S {} record T(int[] a) implements S {} static final S a = new T(new int[1]);"
            + " void use() { if (a instanceof T(int[] n)) { n[0]++; } }",
        "static class P { final int[] a; P(int[] b) { a = b; } } static class Q extends P { Q() {"
            + " super(new int[1]); } } static final P a = new Q(); void use() { a.a[0]++; }",
        "static final Object a = Optional.of(new int[1]); void use() { ((Optional<int[]>) a).get()[0]++; }",
        "static final Iterator<Integer> a = List.of(1).iterator(); int use() { return a.next(); }",
        "static final List<Iterator<Integer>> a = List.of(List.of(1).iterator()); int use() { return"
            + " a.get(0).next(); }",
        "static class Big extends BigInteger { int n; Big() { super(\"1\"); } public int intValue() {"
            + " return n++; } } static final BigInteger a = new Big(); int use() { return a.intValue(); }",
        "static final java.util.concurrent.atomic.AtomicLong a = new"
            + " java.util.concurrent.atomic.AtomicLong(); long use() { return a.get(); }",
        "static final RuntimeException a = new RuntimeException(); void use() { throw a; }",
        "static final java.util.concurrent.locks.Lock a = new java.util.concurrent.locks.ReentrantLock();"
            + " void use() { a.lock(); }"
    })
    void state_that_nodes_would_share_is_refused(String members) {
        List<Refusal> refusals = refusals(admitMembers(members));
        for (Refusal refusal : refusals) {
            assertEquals(Refusal.Rule.STATIC_STATE, refusal.rule(), refusals.toString());
            assertTrue(refusal.message().contains("field "), refusals.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "static final int A = 5; static final long B = A * 7L; static final boolean C = A > B;",
        "static final String A = \"x\"; static final String B = A.repeat(3) + make();"
            + " static String make() { return A; }",
        "static final Pattern A = Pattern.compile(\"a*\"); static final Set<String> B = Set.of(\"a\"); static final"
            + " Map<String, LocalDate> C = Map.of(\"a\", LocalDate.EPOCH); static final BigInteger D = BigInteger.TEN;",
        "static final Integer A = 1_000_000; static final java.time.Duration B = java.time.Duration.ofMillis(5);",
        "static final List<String> A = List.of(\"a\", \"b\");",
        "static final List<Integer> A = List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);",
        "static final List<List<Integer>> A = List.of(List.of(1), List.of());",
        "enum E { A, B } static final List<E> A = List.of(E.A, E.B); static final E B = E.valueOf(\"A\");",
        "static final Comparator<String> A = Comparator.comparing(String::length).thenComparing(s -> s).reversed();",
        "static final IntBinaryOperator A = (a, b) -> a + b; static final Runnable B = () -> {};",
        "record R(int a, String b) {} static final R A = new R(1, make()); static String make() { return \"\"; }",
        "record R(int a, R next) {} static final R A = new R(1, new R(2, null));",
        "record R(String a, IntUnaryOperator b) {} static final List<R> A = List.of(new R(\"x\", n -> n + 1));",
        "enum Op { ADD((a, b) -> a + b), SUB { int x() { return 2; } }; private final IntBinaryOperator f;"
            + " Op() { this((a, b) -> a - b); } Op(IntBinaryOperator f) { this.f = f; } int x() { return 1; } }",
        "enum E { A(1, List.of(2)), B(3, List.of()); final int n; final List<Integer> l;"
            + " E(int n, List<Integer> l) { this.n = n; this.l = l; } }",
        "sealed interface S {} record T(int a) implements S {} record U() implements S {} static final S A = new T(1);",
        "static final Object LOCK = new Object();", "interface I { int A = 5; List<String> B = List.of(); }",
        "static class P { private final int a; P(int a) { this.a = a; } int a() { return a; } }"
            + " static final P A = new P(3);",
        "static final Optional<String> A = Optional.empty(); static final double B = Math.sqrt(2) / 2;",
        "static final dev.assay.labs.tiny.TinySolution A = n -> 2 * n;"
    })
    void constants_that_cannot_change_are_admitted(String members) {
        assertAdmitted(admitMembers(members));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "static final int[] A = {1, 2}; int use(int i) { int sum = A[i & 1] + A.length; for (int a : A) {"
            + " sum += a; } return sum + Arrays.stream(A).sum() + A.clone().length; }",
        "static final int[] A = new int[256]; static { for (int i = 0; i < 256; i++) { int c = i; for (int"
            + " j = 0; j < 8; j++) { c = c >> 1 ^ (c & 1) * 7; } A[i] = c; } } int use(byte[] b) { int c = 0;"
            + " for (byte x : b) { c = A[(c ^ x) & 255] ^ c >>> 8; } return c; }",
        "static final int[] A = make(); static int[] make() { int[] a = new int[9]; Arrays.setAll(a, i ->"
            + " i); return a; } int use() { return read(A, 1) "
            + " + java.util.stream.IntStream.range(0, 9).map(i -> A[i]).sum(); }"
            + " static int read(int[] t, int i) { return i > 5 ? t[i] : read(t, i + 1); }",
        "static final String[] A = {\"a\", \"b\"}; List<String> use() {"
            + " System.out.println(String.join(\",\", A) + A[0] + Arrays.toString(A)); return new"
            + " ArrayList<>(Arrays.asList(A)); }",
        "static final double[][] A = new double[3][3]; double use(int i, int j) { double[] row = A[i];"
            + " return row[j] + A[j][i]; }",
        "static final Map<String, Integer> A = new HashMap<>(); static { A.put(\"a\", 1); A.put(\"b\", 2);"
            + " } int use(String k) { for (Map.Entry<String, Integer> e : A.entrySet()) { k += e.getKey() +"
            + " e.getValue(); } return A.getOrDefault(k, 3) + A.get(\"a\") + new TreeMap<>(A).size() +"
            + " java.util.stream.Stream.of(\"a\").map(A::get).toList().get(0); }",
        "enum T { X, Y } static final Map<T, String> A = new EnumMap<>(T.class); static { for (T t :"
            + " T.values()) { A.put(t, t.name().toLowerCase(Locale.ROOT)); } } String use(T t) { return"
            + " A.get(t); }",
        "static final Map<String, List<String>> A = make(); static Map<String, List<String>> make() {"
            + " Map<String, List<String>> m = new TreeMap<>(); m.computeIfAbsent(\"a\", k -> new"
            + " ArrayList<>()).add(\"b\"); return m; } String use() { return A.get(\"a\").get(0) +"
            + " A.containsKey(\"b\") + A; }",
        "static final List<String> A = Arrays.asList(\"a\", \"b\"), B = Collections.unmodifiableList(new"
            + " ArrayList<>(List.of(\"c\"))); boolean use() { for (String b : B) { if (A.contains(b)) { return"
            + " true; } } return A.stream().anyMatch(B::contains); }",
        "static final Map<String, IntUnaryOperator> A = new HashMap<>(); static { A.put(\"x\", n -> n +"
            + " 1); } int use() { return A.get(\"x\").applyAsInt(2); }",
        "static int A = 5; static String[] B = {\"x\"}; static long C; String use() { return B[0] + A + C;"
            + " }",
        "enum E { A, B; private final Map<String, Integer> m = new HashMap<>(); E() { m.put(name(),"
            + " ordinal()); } int of(String k) { return m.getOrDefault(k, 0); } }",
        "enum E { A(1), B(2); int w; E(int w) { this.w = w; } int w() { return w; } }",
        "static class Table { private final int[] cells = new int[4]; Table() { cells[1] = 3; } int at(int"
            + " i) { return cells[i]; } } static final Table A = new Table(); int use() { return A.at(2); }",
        "static final Set<Character> A = new HashSet<>(); static { for (char c = 'a'; c < 'f'; c++) {"
            + " A.add(c); } } boolean use(char c) { return A.contains(c) && A.size() > 2; }",
        "static final long serialVersionUID = 1; static final Comparator<int[]> A = (x, y) -> x[0] - y[0];"
            + " void use(List<int[]> l) { l.sort(A); }"
    })
    void what_could_change_but_is_only_read_is_admitted(String members) {
        assertAdmitted(admitMembers(members));
    }

    @Test
    void the_entry_class_may_not_carry_state_from_node_to_node() {
        String shared = TinyLab.SOLUTION.replace("public int twice",
                "public int twice(int number) { counts.add(number); return counts.size(); }\n"
                        + "    private final java.util.List<Integer> counts = new java.util.ArrayList<>();\n"
                        + "    public int thrice");
        List<Refusal> refusals = refusals(admit(Map.of("tiny/Solution.java", shared.replace("@Override\n", ""))));
        assertEquals(Refusal.Rule.STATIC_STATE, refusals.getFirst().rule());
        assertTrue(refusals.getFirst().message().startsWith("field counts is final, but"), refusals.toString());
        assertTrue(refusals.getFirst().line() > 1, refusals.toString());
    }

    @Test
    void a_static_field_is_found_where_it_gets_its_value_or_is_used_first() {
        assertEquals(3, refusals(admitMembers("\nstatic int a = make(); static int make() { return a++; }"))
                .getFirst().line());
        Refusal refusal = refusals(admitMembers("static int a;\n\nint b() { return a; }\nvoid c() {\na = 5; }"))
                .getFirst();
        assertEquals(4, refusal.line());
        assertEquals("static field a is not final (it changes in line 6 of More): all nodes would share it",
                refusal.message());
    }

    @Test
    void size_is_limited() {
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 301; i++) {
            many.append("class C").append(i).append(" {}\n");
        }
        assertEquals("the submission compiles to more than 300 classes or 1024 KB",
                refusals(admitMembers(many.toString())).getFirst().message());
        Refusal method = refusals(admitMembers("int a(int b) {\n" + "b += b * 7 - b / 3;\n".repeat(2_500)
                + "return b; }")).getFirst();
        assertEquals(Refusal.Rule.SIZE, method.rule());
        assertEquals(3, method.line());
        StringBuilder text = new StringBuilder("void a() { String s = \"\";\n");
        for (int i = 0; i < 10; i++) {
            text.append("s = \"").append(Character.toString('a' + i).repeat(30_000)).append("\";\n");
        }
        assertEquals("the submission has more than 256 KB of text in it",
                refusals(admitMembers(text + "}")).getFirst().message());
    }

    @Test
    void refusals_are_sorted_and_not_without_end() {
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            many.append("void m").append(i).append("() { System.exit(1); }\n");
        }
        List<Refusal> refusals = refusals(admitMembers(many.toString()));
        assertEquals(101, refusals.size());
        assertEquals(2, refusals.getFirst().line());
        assertEquals(101, refusals.get(99).line());
        assertEquals(102, refusals.getLast().line());
        assertEquals("here and in 199 more places is something that may not be used", refusals.getLast().message());
    }
}
