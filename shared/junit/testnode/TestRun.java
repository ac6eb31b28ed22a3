package junit.testnode;

import bench.report.Excerpt;
import bench.support.ExitCodes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import junit.RepeatedForReport;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the tests of one file with JUnit. It prints each failure in full, and one line for a method that passes. Tests
 * may run in parallel.
 */
final class TestRun implements TestExecutionListener {
    /** Frames in these packages say nothing about the test or the node. */
    private static final List<String> LIBRARIES =
            List.of("java.", "jdk.", "org.junit.", "org.opentest4j.", "picocli.", "junit.", "bench.", "sim.", "node.");

    private static final int MAX_FRAMES = 8;
    private static final int MAX_CAUSES = 4;

    private final PrintWriter out;
    private final Map<TestIdentifier, Integer> passedRuns = new HashMap<>();
    private final Set<TestIdentifier> failedMethods = new HashSet<>();
    private TestPlan plan;
    private int passed;
    private int failed;
    private int skipped;

    TestRun(PrintWriter out) {
        this.out = out;
    }

    void execute(CompiledTest test, Optional<String> method) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(test.loader());
        try {
            LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(test.testClassNames().stream()
                            .map(name -> DiscoverySelectors.selectClass(test.loader(), name))
                            .toList())
                    .filters(EngineFilter.includeEngines("junit-jupiter"))
                    .filters((PostDiscoveryFilter) candidate -> FilterResult.includedIf(isChosen(candidate, method)))
                    .build();
            LauncherFactory.create().execute(request, this);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private static boolean isChosen(TestDescriptor candidate, Optional<String> method) {
        return method.isEmpty()
                || candidate.getSource().orElse(null) instanceof MethodSource source
                        && source.getMethodName().equals(method.get());
    }

    /** Prints the totals, and returns the exit code. */
    synchronized int printSummary(Path file, Optional<String> method) {
        if (passed + failed + skipped == 0) {
            String what =
                    method.map(name -> "test method named " + name).orElse("method marked @Test or @SimulationTest");
            print(file + " has no " + what + ".");
        } else {
            print(passed + " passed, " + failed + " failed" + (skipped > 0 ? ", " + skipped + " skipped" : ""));
        }
        if (failed > 0) {
            return ExitCodes.FAIL;
        }
        return passed > 0 ? ExitCodes.PASS : ExitCodes.VACUOUS;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan testPlan) {
        plan = testPlan;
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        print("skip  " + name(test) + ": " + reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        TestIdentifier method = methodOf(test).orElse(test);
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    passed++;
                    passedRuns.merge(method, 1, Integer::sum);
                }
            }
            case ABORTED -> {
                Optional<Throwable> reason = result.getThrowable();
                if (reason.filter(RepeatedForReport.class::isInstance).isEmpty()) {
                    executionSkipped(test, reason.map(Throwable::getMessage).orElse("aborted"));
                }
            }
            case FAILED -> {
                failed++;
                failedMethods.add(method);
                print("fail  " + name(test));
                result.getThrowable().ifPresent(this::printFailure);
            }
        }
        int runs = passedRuns.getOrDefault(test, 0);
        if (runs > 0 && !failedMethods.contains(test)) {
            print("pass  " + name(test) + (runs > 1 ? ", " + runs + " runs" : ""));
        }
    }

    /** Returns the test method that this is, or that this is a part of, such as one seed or one dynamic test. */
    private Optional<TestIdentifier> methodOf(TestIdentifier test) {
        return plan.getParent(test)
                .flatMap(this::methodOf)
                .or(() -> sourceOf(test).map(_ -> test));
    }

    private static Optional<MethodSource> sourceOf(TestIdentifier test) {
        return test.getSource().filter(MethodSource.class::isInstance).map(MethodSource.class::cast);
    }

    private String name(TestIdentifier test) {
        Optional<TestIdentifier> method = methodOf(test);
        if (method.isEmpty()) {
            return test.getDisplayName();
        }
        TestIdentifier parent = plan.getParent(test).orElseThrow();
        if (!method.get().equals(test)) {
            return name(parent) + ", " + test.getDisplayName();
        }
        MethodSource source = sourceOf(test).orElseThrow();
        long overloads = plan.getChildren(parent).stream()
                .flatMap(sibling -> sourceOf(sibling).stream())
                .filter(sibling -> sibling.getMethodName().equals(source.getMethodName()))
                .count();
        String parameters = overloads > 1 ? "(" + source.getMethodParameterTypes() + ")" : "";
        return source.getClassName() + "." + source.getMethodName() + parameters;
    }

    private void printFailure(Throwable failure) {
        var lines = new ArrayList<String>();
        List<Throwable> chain = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        for (Throwable problem : chain) {
            String text = problem instanceof AssertionError && problem.getMessage() != null
                    ? problem.getMessage()
                    : problem.toString();
            if (problem == failure) {
                lines.addAll(text.lines().toList());
            } else if (!String.valueOf(failure.getMessage()).contains(text)) {
                lines.addAll(("Caused by " + text).lines().toList());
            }
            ownFrames(problem).filter(frame -> !lines.contains(frame)).forEach(lines::add);
        }
        lines.forEach(line -> print("    " + line));
    }

    private static Stream<String> ownFrames(Throwable problem) {
        return Stream.of(problem.getStackTrace())
                .filter(frame -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
                .limit(MAX_FRAMES)
                .map(frame -> "  at " + frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName()
                        + ":" + frame.getLineNumber() + ")");
    }

    private void print(String line) {
        out.println(Excerpt.escaped(line));
        out.flush();
    }
}
