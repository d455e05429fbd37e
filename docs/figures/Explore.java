import module java.base;

/**
 * Measures how long {@code assay explore} takes to answer the page: each step of a play of 1,000,
 and going back by 500.
 * Drawing is not included. From the root of a checkout: {@code java docs/figures/Explore.java [LAB...]}.
 */
final class Explore {
    private static final int STEPS = 1_000;
    private static final int BACK = 500;
    private static final Pattern REQUEST = Pattern.compile("\"(ask [^\"]*)\"");

    private final URL actions;
    private String state;

    private Explore(String address) throws IOException {
        actions = URI.create(address + "act").toURL();
    }

    public static void main(String[] labs) throws Exception {
        for (String lab : labs.length == 0 ? List.of("raft-election", "raft-log", "hotel-booking") : List.of(labs)) {
            Process assay =
                    new ProcessBuilder("./assay", "explore", lab, "solutions/" + lab + "/reference", "--no-browser")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try {
                new Explore(Objects.requireNonNull(assay.inputReader().readLine(), "no address")).measure(lab, assay);
            } finally {
                assay.destroy();
            }
        }
    }

    /** Every tenth move is a client's request, and every fiftieth a second without trouble. */
    private void measure(String lab, Process assay) throws IOException {
        millis("look", "", 0);
        List<Double> steps = new ArrayList<>();
        long before = processorMillis(assay);
        for (int step = 0; step < STEPS; step++) {
            List<String> requests = REQUEST.matcher(state.substring(state.indexOf("\"offers\"")))
                    .results().map(found -> found.group(1)).toList();
            String move = step % 10 == 0 && !requests.isEmpty()
                    ? requests.get(step / 10 % requests.size())
                    : step % 50 == 49 ? "run 1000" : "next";
            steps.add(millis("move", move, 0));
        }
        print(lab + ", a step", steps, processorMillis(assay) - before);
        List<Double> jumps = new ArrayList<>();
        before = processorMillis(assay);
        for (int jump = 0; jump < 20; jump++) { // each to a step that has to be run from the beginning
            jumps.add(millis("go", "", STEPS - BACK + 20 - 2 * jump));
        }
        print(lab + ", 500 steps back", jumps, processorMillis(assay) - before);
    }

    private double millis(String action, String text, int number) throws IOException {
        long start = System.nanoTime();
        URLConnection request = actions.openConnection(java.net.Proxy.NO_PROXY);
        request.setDoOutput(true);
        request.getOutputStream().write("{\"action\":\"%s\",\"text\":\"%s\",\"number\":%d}"
                .formatted(action, text, number).getBytes(StandardCharsets.UTF_8));
        try (InputStream answer = request.getInputStream()) {
            state = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static long processorMillis(Process assay) {
        return Stream.concat(Stream.of(assay.toHandle()), assay.descendants())
                .mapToLong(process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
                .sum();
    }

    private static void print(String what, List<Double> millis, long processorMillis) {
        Collections.sort(millis);
        int count = millis.size();
        System.out.printf(
                Locale.ROOT, "%-32s median %.1f ms, 99 %% %.1f ms, slowest %.1f ms; processor time %.1f ms each%n",
                what, millis.get(count / 2), millis.get(count * 99 / 100), millis.getLast(),
                (double) processorMillis / count);
    }
}
