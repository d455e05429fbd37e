import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.course.serving.SignIns;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Sha256;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/*
 * Measures `assay serve` through HTTP, with the JUnit lab in docs/figures/inventory. Every upload has other sources.
 * Prints each figure beside its limit, and exits with 1 if one is missed. Needs Linux. After a build, run it in the root:
 *
 *     java -cp 'grader/cli/target/assay/lib/*' docs/figures/Serve.java [--OPTION VALUE]...
 *
 * The large classes are not graded. They consist of copies of one real upload's rows, each with its own run and digests.
 */

final Map<String, String> options = new TreeMap<>(Map.ofEntries(
        Map.entry("parts", "idle,loops,rush,sizes"),
        Map.entry("assay", "./assay"), // the launcher
        Map.entry("postgres", ""), // postgresql://HOST/DATABASE?user=..., in which it creates schemas; empty for SQLite
        Map.entry("peer", ""), // the class path of JUnit's console launcher and AssertJ; empty to get them with Maven
        Map.entry("port", "8159"),
        Map.entry("samples", "20"), // uploads to the idle server; ten times as many pages are timed in each class
        Map.entry("loops", "3"), // endless loops that one student queues
        Map.entry("uploads", "500"), // in the rush, of which every twentieth is an endless loop
        Map.entry("seconds", "300"), // the length of the rush
        Map.entry("students", "200"), // in the rush and in the small class; the large one has ten times as many
        Map.entry("attempts", "10"))); // of each student in both classes

static final Path PROJECT = Path.of("docs/figures/inventory").toAbsolutePath();
static final Path JDK = Path.of(System.getProperty("java.home"), "bin");
static final Duration PATIENCE = Duration.ofMinutes(20);
static final Pattern UPLOAD_LINK = Pattern.compile("\"/uploads/([\\w-]+)\"");
static final int MAX_HEAP_MEGABYTES = 1000;
static final double TICKS_PER_SECOND = 100;

final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
final AtomicInteger variants = new AtomicInteger();
Path work;
boolean hasMissed;

void main(String[] arguments) throws Exception {
    for (int i = 0; i < arguments.length; i += 2) {
        if (i + 1 == arguments.length || options.replace(arguments[i].replaceFirst("^--", ""), arguments[i + 1]) == null) {
            throw new IllegalArgumentException("the options and their defaults are " + options);
        }
    }
    options.put("assay", Path.of(options.get("assay")).toAbsolutePath().toString());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    work = Files.createTempDirectory(
            "serve", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    IO.println("%s, %d cores; the logs are in %s until the end"
            .formatted(isOnServer() ? "PostgreSQL" : "SQLite", Runtime.getRuntime().availableProcessors(), work));
    run(work, options.get("assay"), "new-lab", "inventory", "--from", PROJECT, "--dir", "pack", "--runtime", "deterministic");
    if (has("idle") || has("loops") || has("rush")) {
        try (Course course = new Course("rush", number("students"))) {
            course.start("");
            for (int warm = 0; warm < 3; warm++) {
                course.secondsToResult(warm);
            }
            course.awaitSite();
            if (has("idle")) {
                idle(course);
            }
            if (has("loops")) {
                besideLoops(course);
            }
            if (has("rush")) {
                rush(course);
            }
        }
    }
    if (has("sizes")) {
        double small = pageOfClass(number("students"));
        double large = pageOfClass(10 * number("students"));
        report("a student's page in the large class against the small one", large / small, 2, "times");
    }
    Folders.delete(work);
    System.exit(hasMissed ? 1 : 0);
}

/** The machine's speed drifts, so the peer runs before and after the uploads. */
void idle(Course course) throws Exception {
    String jars = peerJars();
    int samples = number("samples");
    double peer = peerSeconds(jars);
    double before = course.cpuSeconds();
    List<Double> results = new ArrayList<>();
    for (int i = 0; i < samples; i++) {
        results.add(course.secondsToResult(i));
    }
    double ours = (course.cpuSeconds() - before) / samples;
    peer = (peer + peerSeconds(jars)) / 2;
    report("CPU time of an upload (%.2f s) against javac and JUnit (%.2f s)".formatted(ours, peer), ours / peer, 0.25, "");
    report("slowest result on an idle server (median %.2f s)".formatted(quantile(results, 0.5)), quantile(results, 1), 3, "s");
}

void besideLoops(Course course) throws Exception {
    List<String> loops = new ArrayList<>();
    for (int i = 0; i < number("loops"); i++) {
        loops.add(course.upload(0, true));
    }
    List<Double> results = new ArrayList<>();
    do {
        results.add(course.secondsToResult(1 + results.size() % (course.students - 1)));
    } while (!isGraded(course.state(0, loops.getLast(), 0)) && results.size() < number("samples"));
    report("slowest of %d results beside endless loops".formatted(results.size()), quantile(results, 1), 20, "s");
    for (String id : loops) {
        course.awaitScore(0, id, true);
    }
}

/** Each student opens their page, uploads, opens it again, waits for the result, and opens it a third time. */
void rush(Course course) throws Exception {
    int uploads = number("uploads");
    Collection<Double> receipts = new ConcurrentLinkedQueue<>();
    Collection<Double> pages = new ConcurrentLinkedQueue<>();
    Collection<String> acknowledged = new ConcurrentLinkedQueue<>();
    LongAccumulator lastUpload = new LongAccumulator(Math::max, Long.MIN_VALUE);
    List<Future<?>> visits = new ArrayList<>();
    Random random = new Random(1);
    try (ExecutorService students = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < uploads; i++) {
            int student = i % course.students;
            // Every twentieth, shifted so that they come from different students.
            boolean isEndless = i % 20 == i / course.students % 20;
            long delayMillis = random.nextLong(1000L * number("seconds"));
            visits.add(students.submit(() -> {
                Thread.sleep(delayMillis);
                course.page(student, pages);
                long sent = System.nanoTime();
                String id = course.upload(student, isEndless);
                receipts.add(secondsSince(sent));
                acknowledged.add(id);
                lastUpload.accumulate(sent);
                if (!course.page(student, pages).contains(id)) {
                    throw new IllegalStateException("upload " + id + " is not on its owner's page");
                }
                course.awaitScore(student, id, isEndless);
                return course.page(student, pages);
            }));
        }
    }
    double lastResult = secondsSince(lastUpload.get());
    List<Future<?>> failed = visits.stream().filter(one -> one.state() == Future.State.FAILED).toList();
    failed.stream().limit(3).forEach(one -> IO.println("  " + one.exceptionNow()));
    report("visits that failed in a rush of %d uploads".formatted(uploads), failed.size(), 0, "");
    report("uploads that are not exactly one scored attempt", course.countLost(acknowledged), 0, "");
    report("99 % of receipts", quantile(receipts, 0.99), 1, "s");
    report("95 % of pages", quantile(pages, 0.95), 0.3, "s");
    report("the last result, after the last upload", lastResult, 600, "s");
}

/** Returns the median seconds for a page. The server must stay within its heap while uploads make it replace its view. */
double pageOfClass(int students) throws Exception {
    try (Course course = new Course("of" + students, students)) {
        course.start("");
        String original = course.upload(0, false);
        course.awaitScore(0, original, false);
        if (course.countLost(List.of(original)) > 0) {
            throw new IllegalStateException("upload " + original + " has not become an attempt");
        }
        course.stop();
        course.copyOnlyUpload(number("attempts"));
        long started = System.nanoTime();
        course.start("-Xmx%dm -XX:+ExitOnOutOfMemoryError".formatted(MAX_HEAP_MEGABYTES));
        double start = secondsSince(started);
        course.awaitSite();
        List<Double> pages = new ArrayList<>();
        int samples = 10 * number("samples");
        for (int i = 0; i < 2 * samples; i++) {
            course.page(i, pages);
        }
        double page = quantile(pages.subList(samples, 2 * samples), 0.5);
        course.requireScoredAttempts(1, number("attempts"));
        List<Double> results = new ArrayList<>();
        double heap = 0;
        for (int i = 0; i < 5; i++) {
            results.add(course.secondsToResult(i));
            heap = Math.max(heap, course.liveMegabytes());
        }
        IO.println("  %d students: ready after %.1f s, median page %.1f ms, median result %.1f s, at most %d MB resident"
                .formatted(students, start, 1000 * page, quantile(results, 0.5), course.peakResidentMegabytes()));
        report("live heap with %d attempts".formatted(students * number("attempts")), heap, MAX_HEAP_MEGABYTES, "MB");
        return page;
    }
}

/** A course folder with its database and its server. Students are numbered from 0, and larger numbers wrap around. */
final class Course implements AutoCloseable {
    final int students;

    private final Path folder;
    private final String place;
    private final String schema = "serve" + System.nanoTime();
    private final List<String> tokens = new ArrayList<>();
    private final List<String> sessions = new ArrayList<>();
    private Process server;

    Course(String name, int students) throws Exception {
        this.students = students;
        folder = Files.createDirectory(work.resolve(name));
        place = isOnServer() ? options.get("postgres") + "&currentSchema=" + schema : folder.resolve("class.db").toString();
        if (isOnServer()) {
            execute("create schema " + schema);
        }
        Files.write(folder.resolve("class.csv"), Stream.concat(
                Stream.of("student,name"),
                IntStream.range(0, students).mapToObj(i -> account(i) + ",Student " + i)).toList());
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "classList": "class.csv", "packs": ["../pack"],
                 "labs": {"inventory": {"due": "%s", "uploads": {"dailyLimit": 100}}}}"""
                .formatted(Instant.now().plus(Duration.ofDays(7)).truncatedTo(ChronoUnit.MINUTES)));
        run(folder, options.get("assay"), "class", "update", "--store", place);
        try (ClassStore store = ClassStore.open(place)) {
            SignIns signIns = new SignIns(store, InstantSource.system());
            for (int i = 0; i < Math.min(students, number("students")); i++) {
                tokens.add(signIns.createToken(account(i), "benchmark"));
                sessions.add(signIns.openSession(account(i)));
            }
        }
    }

    private static String account(int student) {
        return "student-%05d".formatted(student);
    }

    void start(String javaOptions) throws Exception {
        Path log = folder.resolve("serve.log");
        ProcessBuilder command = process(folder, options.get("assay"), "serve", "--port", options.get("port"), "--store", place);
        command.environment().merge("JDK_JAVA_OPTIONS", javaOptions, (given, own) -> given + " " + own);
        server = command.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        for (long started = System.nanoTime(); !isReady(); Thread.sleep(100)) {
            if (!server.isAlive() || secondsSince(started) > PATIENCE.toSeconds()) {
                throw new IllegalStateException("the server did not start: " + Files.readString(log));
            }
        }
    }

    /** The server builds the handouts and projects once after its start, which is no cost of an upload or a page. */
    void awaitSite() throws Exception {
        HttpRequest site = signedIn(0, "/site/index.html").build();
        for (long started = System.nanoTime(); secondsSince(started) < PATIENCE.toSeconds(); Thread.sleep(500)) {
            if (http.send(site, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
                return;
            }
        }
        throw new IllegalStateException("the server has not built its site");
    }

    private boolean isReady() throws InterruptedException {
        try {
            return http.send(request("/health").build(), HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notListeningYet) {
            return false;
        }
    }

    void stop() throws InterruptedException {
        List<ProcessHandle> all = processes().toList();
        server.destroy();
        server.waitFor(Duration.ofSeconds(30));
        all.forEach(ProcessHandle::destroyForcibly);
        server = null;
    }

    private Stream<ProcessHandle> processes() {
        return Stream.concat(Stream.of(server.toHandle()), server.descendants());
    }

    /** Returns the upload's id. */
    String upload(int student, boolean isEndless) throws Exception {
        String source = Files.readString(PROJECT.resolve("src/main/java/Inventory.java")).stripTrailing();
        String members = "    private static int variant() { return %d; }\n".formatted(variants.incrementAndGet())
                + (isEndless ? "    { for (int i = 0; i >= 0; i = (i + 1) % 7) {} }\n" : "");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("src/main/java/Inventory.java"));
            zip.write((source.substring(0, source.length() - 1) + members + "}\n").getBytes(StandardCharsets.UTF_8));
        }
        HttpRequest.Builder post = api(student, "/labs/inventory/uploads")
                .header("Content-Type", "application/zip")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(HttpRequest.BodyPublishers.ofByteArray(bytes.toByteArray()));
        return JsonParser.parseString(send(post, 202)).getAsJsonObject().get("id").getAsString();
    }

    JsonObject state(int student, String id, int waitSeconds) throws Exception {
        return JsonParser.parseString(send(api(student, "/uploads/" + id + "?wait=" + waitSeconds), 200)).getAsJsonObject();
    }

    /** Fails unless a correct solution gets all points, and an endless loop none. */
    void awaitScore(int student, String id, boolean isEndless) throws Exception {
        JsonObject score = awaitResult(student, id);
        if (score.get("score").getAsDouble() != (isEndless ? 0 : score.get("max").getAsDouble())) {
            throw new IllegalStateException("upload " + id + " has a wrong score: " + score);
        }
    }

    private JsonObject awaitResult(int student, String id) throws Exception {
        for (long started = System.nanoTime(); secondsSince(started) < PATIENCE.toSeconds(); Thread.sleep(1000)) {
            JsonObject state = state(student, id, 30);
            if (isGraded(state)) {
                return state.getAsJsonObject("score");
            }
        }
        throw new IllegalStateException("upload " + id + " has no result");
    }

    double secondsToResult(int student) throws Exception {
        long sent = System.nanoTime();
        awaitScore(student, upload(student, false), false);
        return secondsSince(sent);
    }

    /** Returns the assignment's page, and adds the seconds that it took. */
    String page(int student, Collection<Double> seconds) throws Exception {
        long sent = System.nanoTime();
        String html = send(signedIn(student, "/labs/inventory"), 200);
        seconds.add(secondsSince(sent));
        return html;
    }

    /** Checks that the server takes the copied rows for what they imitate. */
    void requireScoredAttempts(int student, int attempts) throws Exception {
        String html = page(student, new ArrayList<>());
        List<String> ids = UPLOAD_LINK.matcher(html).results().map(link -> link.group(1)).distinct().toList();
        if (ids.size() != attempts || !html.contains(">Counts<")) {
            throw new IllegalStateException("the page lacks an attempt, or shows none that counts: " + html);
        }
        for (String id : ids) {
            awaitScore(student, id, false);
        }
    }

    private HttpRequest.Builder signedIn(int student, String path) {
        return request(path).header("Cookie", "assay-session=" + sessions.get(student % sessions.size()));
    }

    private HttpRequest.Builder api(int student, String path) {
        return request("/api/v1" + path).header("Authorization", "Bearer " + tokens.get(student % tokens.size()));
    }

    /** The server and all that it has started, with the database's sessions if they run on this machine. */
    double cpuSeconds() throws SQLException {
        List<Long> pids = new ArrayList<>(processes().map(ProcessHandle::pid).toList());
        if (options.get("postgres").matches("\\w+://(localhost|127\\.0\\.0\\.1)\\b.*")) {
            // The parent of all sessions also has the time of those that have ended.
            try (Connection connection = connect()) {
                long session = ((Number) rows(connection, "select pg_backend_pid() as pid").getFirst().get("pid")).longValue();
                ProcessHandle parent = ProcessHandle.of(session).flatMap(ProcessHandle::parent).orElseThrow();
                Stream.concat(Stream.of(parent), parent.children()).forEach(one -> pids.add(one.pid()));
            }
        }
        return pids.stream().mapToDouble(pid -> statSeconds(pid, 0) + statSeconds(pid, 2)).sum();
    }

    private long javaPid() {
        return processes().filter(one -> one.info().command().orElse("").endsWith("/java")).findFirst().orElseThrow().pid();
    }

    /** The histogram follows a full collection. */
    double liveMegabytes() throws Exception {
        String[] total = run(folder, JDK.resolve("jcmd"), javaPid(), "GC.class_histogram").strip().split("\\s+");
        return Long.parseLong(total[total.length - 1]) / 1e6;
    }

    long peakResidentMegabytes() throws IOException {
        String status = Files.readString(Path.of("/proc/" + javaPid() + "/status"));
        return Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1")) / 1024;
    }

    /** A student sees a score just before the server makes it count, so this waits a moment. */
    long countLost(Collection<String> acknowledged) throws SQLException, InterruptedException {
        Thread.sleep(2000);
        try (Connection connection = connect()) {
            List<Object> once = rows(connection, """
                    select u.id from upload u
                    join delivery d on d.account = u.account and d.submission = u.submission and d.submitted_at = u.received_at
                    join handin h on h.lab = u.lab and h.student = u.account and h.submission = u.submission
                    group by u.id having count(*) = 1""").stream().map(row -> row.get("id")).toList();
            return acknowledged.stream().filter(id -> !once.contains(id)).count();
        }
    }

    /** Gives every student attempts on earlier days, in one transaction while the server is stopped. */
    void copyOnlyUpload(int attempts) throws SQLException {
        try (Connection connection = connect()) {
            connection.setAutoCommit(false);
            Map<String, Object> upload = rows(connection, "select * from upload").getFirst();
            long run = ((Number) upload.get("run")).longValue();
            long lastRun = ((Number) rows(connection, "select max(id) as id from run").getFirst().get("id")).longValue();
            long time = ((Number) upload.get("received_at")).longValue();
            List<Copy> copies = IntStream.range(0, attempts * students)
                    .mapToObj(i -> new Copy(
                            upload,
                            lastRun + 1 + i,
                            account(i % students),
                            time - Duration.ofDays(attempts + 1 - i / students).toMillis() + i))
                    .toList();
            for (String table : List.of("upload", "upload_archive", "submission", "grade", "failure", "handin")) {
                insert(connection, table, rows(connection, "select * from " + table), copies);
            }
            insert(connection, "run", rows(connection, "select * from run where id = " + run), copies);
            for (String table : List.of("run_source", "fact", "delivery", "delivery_place")) {
                insert(connection, table, rows(connection, "select * from " + table + " where run = " + run), copies);
            }
            connection.commit();
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection((isOnServer() ? "jdbc:" : "jdbc:sqlite:") + place);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws InterruptedException, SQLException {
        if (server != null) {
            stop();
        }
        if (isOnServer()) {
            execute("drop schema " + schema + " cascade");
        }
    }
}

/** Turns the values that were stored for the original upload into those of another attempt. */
record Copy(Map<String, Object> original, long run, String account, long millis) {
    private static final Pattern DIGEST = Pattern.compile("\\p{XDigit}{64}");

    Object value(String table, String column, Object value) {
        return switch (table.equals("run") && column.equals("id") ? "run" : column) {
            case "run", "number" -> run;
            case "received_at", "submitted_at" -> millis;
            case "lab_digest", "grader", "jdk", "score_digest", "sha256" -> value;
            case "idempotency_key" -> "key" + run;
            case "id" -> idOf(value);
            default -> value instanceof String text ? replaced(text) : value;
        };
    }

    private String idOf(Object id) {
        return id + "x" + run;
    }

    private String replaced(String text) {
        Instant time = Instant.ofEpochMilli(((Number) original.get("received_at")).longValue());
        return DIGEST.matcher(text)
                .replaceAll(digest -> Sha256.hex((digest.group() + run).getBytes(StandardCharsets.UTF_8)))
                .replace((String) original.get("id"), idOf(original.get("id")))
                .replace((String) original.get("account"), account)
                .replace(time.toString(), Instant.ofEpochMilli(millis).toString());
    }
}

static void insert(Connection connection, String table, List<Map<String, Object>> rows, List<Copy> copies) throws SQLException {
    for (Map<String, Object> row : rows) {
        String sql = "insert into " + table + " values (?" + ", ?".repeat(row.size() - 1) + ")";
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            for (Copy copy : copies) {
                int index = 1;
                for (Map.Entry<String, Object> column : row.entrySet()) {
                    insert.setObject(index++, copy.value(table, column.getKey(), column.getValue()));
                }
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }
}

static List<Map<String, Object>> rows(Connection connection, String sql) throws SQLException {
    List<Map<String, Object>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement(); ResultSet found = statement.executeQuery(sql)) {
        while (found.next()) {
            Map<String, Object> row = new LinkedHashMap<>();
            for (int column = 1; column <= found.getMetaData().getColumnCount(); column++) {
                row.put(found.getMetaData().getColumnLabel(column), found.getObject(column));
            }
            rows.add(row);
        }
    }
    return rows;
}

String peerJars() throws Exception {
    if (!options.get("peer").isEmpty()) {
        return options.get("peer");
    }
    for (String artifact : List.of("org.junit.platform:junit-platform-console-standalone:1.14.5", "org.assertj:assertj-core:3.27.7")) {
        run(work, "mvn", "-q", "dependency:copy", "-Dartifact=" + artifact, "-DoutputDirectory=lib");
    }
    return work + "/lib/*";
}

/** The CPU time of what a course's script does for each submission. */
double peerSeconds(String jars) throws Exception {
    long self = ProcessHandle.current().pid();
    double before = statSeconds(self, 2);
    run(work, JDK.resolve("javac"), "-cp", jars, "-d", "classes",
            PROJECT.resolve("src/main/java/Inventory.java"), PROJECT.resolve("src/test/java/InventoryTest.java"));
    run(work, JDK.resolve("java"), "-cp", jars + ":classes", "org.junit.platform.console.ConsoleLauncher",
            "execute", "--fail-if-no-tests", "--scan-classpath", "classes");
    return statSeconds(self, 2) - before;
}

/** A process's own user and system time at offset 0, and that of its ended children at offset 2. */
static double statSeconds(long pid, int offset) {
    try {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[11 + offset]) + Long.parseLong(fields[12 + offset])) / TICKS_PER_SECOND;
    } catch (IOException hasEnded) {
        return 0; // Its parent has its time now.
    }
}

/** No command leaves a process behind that builds start-up caches during a measurement. */
static ProcessBuilder process(Path folder, Object... command) {
    ProcessBuilder builder = new ProcessBuilder(Stream.of(command).map(Object::toString).toList());
    builder.environment().put("ASSAY_CACHES", "wait");
    return builder.directory(folder.toFile()).redirectErrorStream(true);
}

static String run(Path folder, Object... command) throws Exception {
    Process process = process(folder, command).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
        throw new IllegalStateException(command[0] + " " + command[1] + " failed: " + output);
    }
    return output;
}

HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + options.get("port") + path)).timeout(Duration.ofMinutes(2));
}

String send(HttpRequest.Builder request, int status) throws Exception {
    HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != status) {
        throw new IllegalStateException("%s gave %d: %s".formatted(response.uri(), response.statusCode(), response.body()));
    }
    return response.body();
}

void report(String figure, double value, double limit, String unit) {
    hasMissed |= value > limit;
    IO.println("%-72s %8.2f  limit %7.2f %-5s %s".formatted(figure, value, limit, unit, value > limit ? "MISSED" : ""));
}

static double quantile(Collection<Double> values, double share) {
    List<Double> sorted = values.stream().sorted().toList();
    return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
}

static boolean isGraded(JsonObject upload) {
    return upload.get("state").getAsString().equals("graded");
}

static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
}

boolean has(String part) {
    return List.of(options.get("parts").split(",")).contains(part);
}

boolean isOnServer() {
    return !options.get("postgres").isEmpty();
}

int number(String option) {
    return Integer.parseInt(options.get(option));
}
