package testnode;

import bench.report.Excerpt;
import bench.support.ExitCodes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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

/** Runs the tests of one file with JUnit. It prints each failure in full, and one line for a method that passes. */
final class TestRun implements TestExecutionListener {
    /** Frames in these packages say nothing about the test or the node. */
    private static final List<String> LIBRARIES = List.of(
            "java.",
            "jdk.",
            "org.junit.",
            "org.opentest4j.",
            "picocli.",
            "testnode.",
            "junit.",
            "bench.",
            "sim.",
            "node.");

    private static final int MAX_FRAMES = 8;
    private static final int MAX_CAUSES = 4;

    private final PrintWriter out;
    private TestPlan plan;
    private int passed;
    private int failed;
    private int skipped;
    private int passedBeforeMethod;
    private int failedBeforeMethod;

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
    int printSummary(Path file, Optional<String> method) {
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
    public void executionStarted(TestIdentifier test) {
        if (isMethod(test)) {
            passedBeforeMethod = passed;
            failedBeforeMethod = failed;
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skip(test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED ->
                skip(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
            case FAILED -> {
                failed++;
                print("fail  " + name(test));
                result.getThrowable().ifPresent(this::printFailure);
            }
        }
        int runs = passed - passedBeforeMethod;
        if (isMethod(test) && runs > 0 && failed == failedBeforeMethod) {
            print("pass  " + name(test) + (runs > 1 ? ", " + runs + " runs" : ""));
        }
    }

    /** The run that repeats a failed seed for its report counts as skipped in JUnit, but is no test of its own. */
    private void skip(TestIdentifier test, String reason) {
        if (!isInvocation(test) || failed == failedBeforeMethod) {
            skipped++;
            print("skip  " + name(test) + ": " + reason);
        }
    }

    private boolean isMethod(TestIdentifier test) {
        return hasMethodSource(test) && !isInvocation(test);
    }

    /** Whether this is one of several runs of a method, such as one seed. */
    private boolean isInvocation(TestIdentifier test) {
        return plan.getParent(test).filter(TestRun::hasMethodSource).isPresent();
    }

    private static boolean hasMethodSource(TestIdentifier test) {
        return test.getSource().filter(MethodSource.class::isInstance).isPresent();
    }

    private String name(TestIdentifier test) {
        if (isInvocation(test)) {
            return name(plan.getParent(test).orElseThrow()) + ", " + test.getDisplayName();
        }
        return test.getSource().orElse(null) instanceof MethodSource source
                ? source.getClassName() + "." + source.getMethodName()
                : test.getDisplayName();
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
