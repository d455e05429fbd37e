package dev.assay.exam.child;

import dev.assay.exam.protocol.Discovered;
import dev.assay.exam.protocol.ExaminationOrder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Runs unrewritten test classes in one class loader, and lets JUnit find their tests. An import compares itself with this. */
final class PlainRun implements TestExecutionListener {
    private final Map<String, Integer> cases = new TreeMap<>();
    private final Set<String> failed = new TreeSet<>();
    private TestPlan plan;

    private PlainRun() {}

    /** Each test has its number of cases as its schedules. The problems are the methods that did not pass. */
    static Discovered of(ExaminationOrder order, ClassLoader loader) throws IOException {
        Thread.currentThread().setContextClassLoader(loader);
        PlainRun run = new PlainRun();
        List<? extends DiscoverySelector> classes = order.tests().stream()
                .map(test -> DiscoverySelectors.selectClass(loader, test.method()))
                .toList();
        for (TestEngine engine : ServiceLoader.load(TestEngine.class, PlainRun.class.getClassLoader())) {
            TestRun.launcher(engine).execute(JUnitTests.request(order, classes), run);
        }
        return new Discovered(
                run.cases.entrySet().stream()
                        .map(test -> new Discovered.Test(
                                "", "", "", "", false, 0, test.getValue(), "", "", List.of(), "", test.getKey()))
                        .toList(),
                List.copyOf(run.failed));
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        method(node).ifPresent(method -> cases.merge(method, node.isTest() ? 1 : 0, Integer::sum));
        if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            Stream.concat(Stream.of(node), plan.getDescendants(node).stream())
                    .forEach(one -> method(one).ifPresent(failed::add));
        }
    }

    private Optional<String> method(TestIdentifier node) {
        return plan.getParent(node).flatMap(this::method).or(() -> JUnitListener.method(node));
    }
}
