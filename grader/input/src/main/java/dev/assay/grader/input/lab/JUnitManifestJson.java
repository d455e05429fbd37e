package dev.assay.grader.input.lab;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.assay.exam.protocol.ExaminationOrder.NetworkFault;
import dev.assay.grader.input.io.JsonValue;
import dev.assay.grader.input.lab.LabManifest.Feedback;
import dev.assay.grader.input.lab.LabManifest.Part;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.input.lab.LabManifest.Visibility;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes the lab.json of a JUnit lab. Instructors edit it, so it has no field that follows from others. */
final class JUnitManifestJson {
    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(10_000);

    /** Keeps the memory budget that follows from it within a long. */
    private static final long MAX_FUEL = 1_000_000_000_000L;

    /** A relative path that stays within the working folder. */
    static final Pattern FOLDER = Pattern.compile("(?!/|(.*/)?\\.\\.(/|$))[^:\\\\]+");

    private static final int MAX_TIMEOUT_FACTOR = 1_000;

    private JUnitManifestJson() {}

    static LabManifest read(JsonValue lab) {
        lab.only(
                "schema",
                "kind",
                "id",
                "title",
                "version",
                "classes",
                "runtime",
                "release",
                "supplied",
                "libraryClasses",
                "usesTestLibraries",
                "mainLibraries",
                "allowsExit",
                "computesLong",
                "heapMegabytes",
                "stackMegabytes",
                "properties",
                "sourceFolders",
                "schedules",
                "racesAreAdvice",
                "racyTests",
                NetworkFaults.FIELD,
                "fuelPerTest",
                "seedPerTest",
                "trustedMethods",
                "requiresPublicTests",
                "closed",
                "skipped",
                "codeRules",
                "studentTests",
                "rules",
                "steps",
                "omittedSteps",
                "parts",
                "tests",
                "stress");
        lab.get("schema").oneOf(LabManifest.SCHEMA);
        lab.get("kind").oneOf(JUnitSettings.KIND);
        Map<String, Long> fuel = new HashMap<>();
        Set<String> runWithClass = new HashSet<>();
        Map<String, Integer> timeoutFactors = new HashMap<>();
        Map<String, Integer> waitSeconds = new HashMap<>();
        Map<String, List<String>> unsupportedCalls = new HashMap<>();
        Map<String, Set<NetworkFault>> faults = new HashMap<>();
        Function<JsonValue, Test> reader = json -> {
            Test test = test(json);
            json.get("fuel").ifPresent().ifPresent(value -> fuel.put(test.id(), value.longValue(1, MAX_FUEL)));
            if (json.get("runsWithClass").ifPresent().map(JsonValue::bool).orElse(false)) {
                runWithClass.add(test.id());
            }
            json.get("timeoutFactor")
                    .ifPresent()
                    .ifPresent(value -> timeoutFactors.put(test.id(), value.intValue(1, MAX_TIMEOUT_FACTOR)));
            json.get("waitSeconds")
                    .ifPresent()
                    .ifPresent(value -> waitSeconds.put(
                            test.id(), value.intValue(JUnitSettings.MIN_WAIT_SECONDS, JUnitSettings.MAX_WAIT_SECONDS)));
            json.get("unsupportedCalls")
                    .ifPresent()
                    .ifPresent(calls -> unsupportedCalls.put(test.id(), strings(calls)));
            faults(json, lab).ifPresent(own -> faults.put(test.id(), own));
            return test;
        };
        List<Test> tests = lab.get("tests").list(reader);
        List<Test> stress =
                ManifestReader.optionalList(lab.get("stress"), json -> stressTest(json, reader.apply(json)));
        Set<String> ids = tests.stream().map(Test::id).collect(Collectors.toSet());
        LabManifest manifest = LabManifest.ofJUnit(
                lab.get("id").string(),
                lab.get("title").string(),
                lab.get("version").string(),
                lab.get("fuelPerTest").longValue(1, MAX_FUEL),
                lab.get("parts").list(JUnitManifestJson::part),
                tests,
                ManifestReader.optionalList(lab.get("codeRules"), CodeRuleJson::read),
                ManifestReader.optionalList(lab.get("studentTests"), GoalJson::read),
                strings(lab.get("closed")),
                new JUnitSettings(
                        lab.get("classes").list(JsonValue::string),
                        fuel,
                        runWithClass,
                        timeoutFactors,
                        waitSeconds,
                        unsupportedCalls,
                        strings(lab.get("skipped")),
                        setup(lab, new NetworkFaults(faults(lab, lab).orElse(Set.of()), faults)),
                        ManifestReader.optionalList(
                                lab.get("trustedMethods"), json -> TrustedMethodJson.read(json, ids)),
                        lab.get("seedPerTest").ifPresent().map(JsonValue::bool).orElse(false)));
        if (!stress.isEmpty() && !manifest.has(Capability.SEEDED_SCHEDULES)) {
            lab.get("runtime").expected("\"threads\" in a lab with stress tests");
        }
        return manifest.offeringStressTests(stress)
                .withRulesAndSteps(
                        ManifestReader.optionalList(lab.get("rules"), ManifestReader::rule),
                        ManifestReader.optionalList(lab.get("steps"), ManifestReader::step));
    }

    private static JUnitRuntime runtime(JsonValue lab) {
        return lab.get("runtime")
                .ifPresent()
                .map(word -> word.oneOf(JUnitRuntime.values(), JUnitRuntime::word))
                .orElse(JUnitRuntime.DETERMINISTIC);
    }

    /** The faults that the lab itself or one of its tests lists; empty if it has no list. */
    private static Optional<Set<NetworkFault>> faults(JsonValue owner, JsonValue lab) {
        Optional<JsonValue> list = owner.get(NetworkFaults.FIELD).ifPresent();
        if (list.isPresent() && !Capability.SIMULATED_THREADS.isOf(Optional.of(runtime(lab)))) {
            list.get()
                    .reject(
                            "needs the threads runtime; remove it, or add it only after new-lab --update --runtime threads");
        }
        return list.map(words -> Set.copyOf(words.list(word -> word.oneOf(NetworkFault.values(), NetworkFault::word))));
    }

    private static JUnitSetup setup(JsonValue lab, NetworkFaults faults) {
        JUnitSetup setup = new JUnitSetup(
                runtime(lab),
                lab.get("release")
                        .ifPresent()
                        .map(number -> number.intValue(JUnitSetup.MIN_RELEASE, JUnitSetup.MAX_RELEASE))
                        .orElse(0),
                strings(lab.get("supplied")),
                strings(lab.get("libraryClasses")),
                new ThreadOptions(
                        lab.get("schedules")
                                .ifPresent()
                                .map(number -> number.intValue(1, ThreadOptions.MAX_SCHEDULES))
                                .orElse(ThreadOptions.DEFAULT.schedules()),
                        lab.get("racesAreAdvice")
                                .ifPresent()
                                .map(JsonValue::bool)
                                .orElse(false),
                        strings(lab.get("racyTests")),
                        faults),
                project(lab));
        if (setup.project().allowsExit() && !setup.has(Capability.METERING)) {
            lab.get("runtime").expected("\"deterministic\" or \"threads\" in a lab with allowsExit");
        }
        if (setup.project().heapMegabytes() != ProjectSettings.DEFAULT_HEAP_MEGABYTES
                && setup.has(Capability.METERING)) {
            lab.get("runtime").expected("\"standard\" in a lab with heapMegabytes");
        }
        if (setup.project().stackMegabytes().isPresent() && setup.has(Capability.METERING)) {
            lab.get("runtime").expected("\"standard\" in a lab with stackMegabytes");
        }
        if (setup.libraryClasses().contains(JUnitSetup.ALL) && !setup.allowsAll()) {
            lab.get("runtime").expected("\"standard\" in a lab whose libraryClasses has \"all\"");
        }
        return setup;
    }

    private static ProjectSettings project(JsonValue lab) {
        SortedMap<String, String> properties = new TreeMap<>();
        lab.get("properties")
                .ifPresent()
                .ifPresent(all -> all.fields().forEach((name, value) -> properties.put(name, value.string())));
        return new ProjectSettings(
                properties,
                ManifestReader.optionalList(
                        lab.get("sourceFolders"), folder -> folder.string(FOLDER, "a folder such as src/main/java")),
                lab.get("usesTestLibraries").ifPresent().map(JsonValue::bool).orElse(false),
                strings(lab.get("mainLibraries")),
                lab.get("allowsExit").ifPresent().map(JsonValue::bool).orElse(false),
                lab.get("computesLong").ifPresent().map(JsonValue::bool).orElse(false),
                lab.get("heapMegabytes")
                        .ifPresent()
                        .map(size ->
                                size.intValue(ProjectSettings.MIN_HEAP_MEGABYTES, ProjectSettings.MAX_HEAP_MEGABYTES))
                        .orElse(ProjectSettings.DEFAULT_HEAP_MEGABYTES),
                lab.get("stackMegabytes").ifPresent().stream()
                        .mapToInt(size -> size.intValue(1, ProjectSettings.MAX_STACK_MEGABYTES))
                        .findFirst());
    }

    private static Part part(JsonValue part) {
        part.only("id", "title");
        return new Part(part.get("id").string(), part.get("title").string(), 0);
    }

    private static Test test(JsonValue test) {
        test.only(
                "id",
                "part",
                "title",
                "visibility",
                "points",
                "hint",
                "hintFor",
                "feedback",
                "needs",
                "fuel",
                "runsWithClass",
                "timeoutFactor",
                "waitSeconds",
                "unsupportedCalls",
                NetworkFaults.FIELD,
                "method");
        return new Test(
                test.get("id").string(),
                test.get("part").string(),
                test.get("title").string(),
                test.get("visibility").oneOf(Visibility.values(), Visibility::word),
                hundredths(test.get("points")),
                1,
                test.get("hint").ifPresent().map(JsonValue::string).orElse(""),
                test.get("feedback")
                        .ifPresent()
                        .map(level -> level.oneOf(Feedback.values(), Feedback::word))
                        .orElse(Feedback.HINT),
                strings(test.get("needs")),
                test.get("method").string(),
                strings(test.get("hintFor")));
    }

    private static Test stressTest(JsonValue json, Test test) {
        if (!test.part().equals(Guidance.STRESS.id()) || test.points() != 0) {
            json.expected("a test with the part \"STRESS\" and 0 points");
        }
        return test;
    }

    static int hundredths(JsonValue value) {
        return hundredths(value, MAX_POINTS);
    }

    static int hundredths(JsonValue value, BigDecimal maxPoints) {
        BigDecimal points = value.decimal();
        if (points.signum() < 0
                || points.compareTo(maxPoints) > 0
                || points.stripTrailingZeros().scale() > 2) {
            value.expected("a number from 0 to %s with at most two decimals".formatted(maxPoints));
            return 0;
        }
        return points.movePointRight(2).intValue();
    }

    private static List<String> strings(JsonValue value) {
        return ManifestReader.optionalList(value, JsonValue::string);
    }

    static String write(LabManifest lab) {
        JUnitSettings settings = lab.junit().orElseThrow();
        JsonObject json = new JsonObject();
        json.addProperty("schema", LabManifest.SCHEMA);
        json.addProperty("kind", JUnitSettings.KIND);
        json.addProperty("id", lab.id());
        json.addProperty("title", lab.title());
        json.addProperty("version", lab.version());
        addUnlessEmpty(json, "classes", settings.classes());
        JUnitSetup setup = settings.setup();
        if (setup.runtime() != JUnitRuntime.DETERMINISTIC) {
            json.addProperty("runtime", setup.runtime().word());
        }
        if (setup.release() != 0) {
            json.addProperty("release", setup.release());
        }
        addUnlessEmpty(json, "supplied", setup.supplied());
        addUnlessEmpty(json, "libraryClasses", setup.libraryClasses());
        addUnlessEmpty(json, "mainLibraries", setup.project().mainLibraries());
        if (setup.project().usesTestLibraries()) {
            json.addProperty("usesTestLibraries", true);
        }
        if (setup.project().allowsExit()) {
            json.addProperty("allowsExit", true);
        }
        if (setup.project().computesLong() && !setup.has(Capability.METERING)) {
            json.addProperty("computesLong", true);
        }
        if (setup.project().heapMegabytes() != ProjectSettings.DEFAULT_HEAP_MEGABYTES) {
            json.addProperty("heapMegabytes", setup.project().heapMegabytes());
        }
        setup.project().stackMegabytes().ifPresent(size -> json.addProperty("stackMegabytes", size));
        if (!setup.project().properties().isEmpty()) {
            json.add(
                    "properties",
                    ManifestWriter.PRETTY.toJsonTree(setup.project().properties()));
        }
        addUnlessEmpty(json, "sourceFolders", setup.project().sourceFolders());
        if (setup.has(Capability.SIMULATED_THREADS)) {
            json.addProperty("schedules", setup.threads().schedules());
            json.addProperty("racesAreAdvice", setup.threads().racesAreAdvice());
            addUnlessEmpty(json, "racyTests", setup.threads().racyTests());
            addUnlessEmpty(
                    json,
                    NetworkFaults.FIELD,
                    NetworkFaults.words(setup.threads().faults().ofLab()));
        }
        json.addProperty("fuelPerTest", lab.fuelPerTest());
        if (settings.hasSeedPerTest()) {
            json.addProperty("seedPerTest", true);
        }
        if (lab.guidance().requiresPublicTests()) {
            json.addProperty("requiresPublicTests", true);
        }
        addUnlessEmpty(json, "closed", lab.guidance().closed());
        addUnlessEmpty(json, "skipped", settings.skipped());
        addUnlessEmpty(json, "trustedMethods", TrustedMethodJson.applying(lab), TrustedMethodJson::write);
        addUnlessEmpty(json, "codeRules", lab.rules(), CodeRuleJson::write);
        addUnlessEmpty(json, "studentTests", lab.goals(), GoalJson::write);
        addUnlessEmpty(json, "rules", lab.guidance().rules(), JUnitManifestJson::json);
        addUnlessEmpty(json, "steps", lab.guidance().steps(), JUnitManifestJson::json);
        addUnlessEmpty(json, "omittedSteps", lab.guidance().omitted());
        JsonArray parts = new JsonArray();
        for (Part part : lab.parts()) {
            JsonObject one = new JsonObject();
            one.addProperty("id", part.id());
            one.addProperty("title", part.title());
            parts.add(one);
        }
        json.add("parts", parts);
        JsonArray tests = new JsonArray();
        lab.tests().forEach(test -> tests.add(json(test, settings)));
        json.add("tests", tests);
        addUnlessEmpty(json, "stress", lab.guidance().stress(), test -> json(test, settings));
        return ManifestWriter.PRETTY.toJson(json) + "\n";
    }

    private static JsonObject json(Guidance.Rule rule) {
        JsonObject json = new JsonObject();
        json.addProperty("rule", rule.id());
        addUnlessEmpty(json, "steps", rule.steps());
        if (!rule.hint().isEmpty()) {
            json.addProperty("hint", rule.hint());
        }
        return json;
    }

    private static JsonObject json(Step step) {
        JsonObject json = new JsonObject();
        json.addProperty("id", step.id());
        json.addProperty("title", step.title());
        step.needs().ifPresent(ids -> json.add("needs", ManifestWriter.array(ids)));
        addUnlessEmpty(json, "methods", step.methods());
        addUnlessEmpty(json, "tests", step.tests());
        addUnlessEmpty(json, "stress", step.stress());
        addUnlessEmpty(json, "parts", step.parts());
        ManifestWriter.addTasks(json, step);
        return json;
    }

    private static JsonObject json(Test test, JUnitSettings settings) {
        JsonObject json = new JsonObject();
        json.addProperty("id", test.id());
        json.addProperty("part", test.part());
        json.addProperty("title", test.title());
        json.addProperty("visibility", test.visibility().word());
        json.addProperty("points", decimal(test.points()));
        json.addProperty("hint", test.hint());
        addUnlessEmpty(json, "hintFor", test.hintFor());
        if (test.isHidden() || test.feedback() != Feedback.HINT) {
            json.addProperty("feedback", test.feedback().word());
        }
        addUnlessEmpty(json, "needs", test.needs());
        if (settings.fuel().containsKey(test.id())) {
            json.addProperty("fuel", settings.fuel().get(test.id()));
        }
        if (settings.runWithClass().contains(test.id())) {
            json.addProperty("runsWithClass", true);
        }
        if (settings.timeoutFactors().containsKey(test.id())) {
            json.addProperty("timeoutFactor", settings.timeoutFactors().get(test.id()));
        }
        if (settings.waitSeconds().containsKey(test.id())) {
            json.addProperty("waitSeconds", settings.waitSeconds().get(test.id()));
        }
        addUnlessEmpty(json, "unsupportedCalls", settings.unsupportedCalls().getOrDefault(test.id(), List.of()));
        Set<NetworkFault> faults = settings.setup().threads().faults().byTest().get(test.id());
        if (faults != null && settings.setup().has(Capability.SIMULATED_THREADS)) {
            json.add(NetworkFaults.FIELD, ManifestWriter.array(NetworkFaults.words(faults)));
        }
        json.addProperty("method", test.method());
        return json;
    }

    static BigDecimal decimal(int hundredths) {
        return new BigDecimal(
                BigDecimal.valueOf(hundredths, 2).stripTrailingZeros().toPlainString());
    }

    static void addUnlessEmpty(JsonObject json, String name, List<String> texts) {
        addUnlessEmpty(json, name, texts, JsonPrimitive::new);
    }

    private static <T> void addUnlessEmpty(
            JsonObject json, String name, List<T> values, Function<T, JsonElement> toJson) {
        if (!values.isEmpty()) {
            JsonArray array = new JsonArray();
            values.forEach(value -> array.add(toJson.apply(value)));
            json.add(name, array);
        }
    }
}
