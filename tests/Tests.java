///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.platform:junit-platform-commons:6.1.3
//DEPS net.jqwik:jqwik:1.9.3
//DEPS com.tngtech.archunit:archunit:1.5.1
//RUNTIME_OPTIONS -XX:-UseG1GC -XX:-UseSerialGC -XX:-UseShenandoahGC -XX:-UseZGC -XX:+UseParallelGC -Xmn512m
//RUNTIME_OPTIONS -XX:+UseCompactObjectHeaders -XX:GCHeapFreeLimit=10
// The quick tests end before the optimising compiler repays its work. The long ones turn it on again:
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m
// Every node brings new classes to compile. Less inlining makes that cheaper:
//RUNTIME_OPTIONS -XX:FreqInlineSize=70 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=7
//RUNTIME_OPTIONS -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off
//RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED
//RUNTIME_OPTIONS --sun-misc-unsafe-memory-access=allow
//RUNTIME_OPTIONS -ea -Djruby.compile.mode=OFF
// The formatter uses the compiler's internals:
//RUNTIME_OPTIONS --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
//RUNTIME_OPTIONS --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
//RUNTIME_OPTIONS --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
//RUNTIME_OPTIONS --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
//RUNTIME_OPTIONS --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
//RUNTIME_OPTIONS --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
// Checkstyle brings a second SLF4J provider. Choose the silent one:
//RUNTIME_OPTIONS -Dslf4j.provider=org.slf4j.nop.NOPServiceProvider -Dslf4j.internal.verbosity=WARN
// Every folder but browser, which needs Playwright and belongs to test-book:
//SOURCES [!b]*/*.${part.Tests:java} b[!r]*/*.${part.Tests:java} broker*/*.${part.Tests:java}
// The names of nodes, which only the judge compiles, do not begin with a capital:
//SOURCES */*/[A-Z]*.${part.Tests:java}
//SOURCES bench/*/*/[A-Z]*.${part.Tests:java}
//SOURCES testing/TestSetup.java
//SOURCES ../config/parts/Programs.java
//FILES resources/**
//MAIN Tests

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import testing.ClassArchive;
import testing.ForkedTests;
import testing.ForkedTests.Counts;
import testing.FullRun;
import testing.Matrix;
import testing.RealTime;
import testing.TestSetup;

/**
 * Runs the tests: every package in {@code tests}. A test has the top folder of the repository as its working directory.
 *
 * <p>Test classes run in parallel, except those that need the JVM for themselves and say {@code @Isolated}. Slow tests
 * say {@code @Tag("long")}, and have a verb of their own. Those that say {@link RealTime} run meanwhile in another JVM.
 * What Maven and an IDE need too is in {@code resources/junit-platform.properties} and {@link TestSetup}.
 */
@Command(name = "test", description = "Runs the tests.")
public final class Tests implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int USAGE = 64;
    private static final TestTag LONG = TestTag.create("long");

    /** Marks tests that only another test runs, because they fail on purpose. */
    private static final TestTag FIXTURE = TestTag.create("fixture");

    /** The tests that share a JVM. That of the quick ones forks the others. */
    private enum Group {
        QUICK,
        LONG,
        REAL_TIME,
        ALONE;

        static Group of(TestDescriptor test) {
            if (test.getTags().contains(TestTag.create(RealTime.ALONE))) {
                return ALONE;
            }
            if (test.getTags().contains(TestTag.create(RealTime.TAG))) {
                return REAL_TIME;
            }
            if (!test.getTags().contains(Tests.LONG)) {
                return QUICK;
            }
            // An isolated test holds up its whole JVM, so it goes to the JVM that has less to do.
            return isIsolated(test) ? REAL_TIME : LONG;
        }

        private static boolean isIsolated(TestDescriptor test) {
            return test.getSource().orElse(null) instanceof MethodSource method
                    && method.getJavaClass().isAnnotationPresent(Isolated.class);
        }

        /** Returns what differs from {@code junit-platform.properties}: real-time tests leave each other more room. */
        Map<String, String> settings() {
            return switch (this) {
                case QUICK, LONG -> Map.of();
                case REAL_TIME -> Map.of("junit.jupiter.execution.parallel.config.dynamic.factor", "1");
                case ALONE -> Map.of("junit.jupiter.execution.parallel.enabled", "false");
            };
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "PATTERN",
            description =
                    "Run only the tests whose class or method name contains this text, including those of the full"
                            + " run.")
    private String pattern = "";

    @Option(
            names = "--long",
            description = "Run only the long tests. Without this option, a long test runs only if PATTERN matches it.")
    private boolean runsLong;

    @Option(names = "--group", hidden = true)
    private Group group = Group.QUICK;

    private final Set<Group> groupsAskedFor = EnumSet.noneOf(Group.class);

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    public static void main(String[] arguments) {
        var commandLine = new CommandLine(new Tests());
        commandLine.getCommandSpec().exitCodeOnInvalidInput(USAGE);
        System.exit(commandLine.execute(arguments));
    }

    @Override
    public Integer call() throws URISyntaxException, IOException, InterruptedException, ExecutionException {
        if (!Files.exists(Path.of("tests/Tests.java")))
            throw usageError("Run the tests from the repository's top folder. The current folder is "
                    + Path.of("").toAbsolutePath());
        if (!pattern.isEmpty()) {
            Matrix.beginFullRun();
        }
        var report = new Report();
        try (var session = LauncherFactory.openSession()) {
            var plan = session.getLauncher().discover(request());
            if (groupsAskedFor.isEmpty())
                throw usageError((runsLong ? "No long test has '" : "No test has '") + pattern
                        + "' in the name of its class or method.");
            boolean forksAllLongTests = runsLong && pattern.isEmpty() && group == Group.QUICK;
            if (forksAllLongTests) {
                ClassArchive.create();
            }
            var realTime = new FutureTask<>(() -> fork(Group.REAL_TIME, report));
            Thread.ofPlatform().daemon().start(realTime);
            session.getLauncher().execute(plan, report);
            report.add(fork(Group.LONG, report));
            report.add(realTime.get());
            report.add(fork(Group.ALONE, report));
        }
        return report.finish();
    }

    private Counts fork(Group other, Report report) throws IOException, InterruptedException {
        if (group != Group.QUICK || !groupsAskedFor.contains(other)) {
            return new Counts(0, 0, 0);
        }
        List<String> arguments = List.of("--group=" + other, "--long", "--", pattern);
        return ForkedTests.run(
                Tests.class, arguments, other == Group.LONG, line -> report.print("[" + other + "] " + line));
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private LauncherDiscoveryRequest request() throws URISyntaxException {
        var classes = Path.of(
                Tests.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClasspathRoots(Set.of(classes)))
                .filters((PostDiscoveryFilter) test -> FilterResult.includedIf(runsHere(test)))
                .configurationParameters(group.settings())
                .build();
    }

    /** Also notes the groups that have tests to run. */
    private boolean runsHere(TestDescriptor test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource)) {
            return true;
        }
        if (!isAskedFor(test)) {
            return false;
        }
        groupsAskedFor.add(Group.of(test));
        return Group.of(test) == group;
    }

    private boolean isAskedFor(TestDescriptor test) {
        var name = test.getSource().map(Tests::name);
        boolean awaitsFullRun = test.getTags().contains(TestTag.create(FullRun.TAG)) && !Matrix.isFullRun();
        if (test.getTags().contains(FIXTURE) || awaitsFullRun) {
            return false;
        }
        boolean isLong = test.getTags().contains(LONG);
        boolean isNow = runsLong ? isLong : !isLong || !pattern.isEmpty();
        return isNow && name.get().contains(pattern);
    }

    private static String name(TestSource source) {
        return switch (source) {
            case MethodSource method -> method.getClassName() + "." + method.getMethodName();
            case ClassSource type -> type.getClassName();
            default -> source.toString();
        };
    }

    /** Prints failures at once, and the counts at the end. */
    private final class Report implements TestExecutionListener {
        private static final int SLOWEST_SHOWN = 10;
        private static final int TERMINAL_COLUMNS = 80;
        private static final int TESTS_A_LINE = 500;
        private static final List<String> NOT_OURS = List.of(
                "java.",
                "jdk.",
                "sun.",
                "org.junit.",
                "org.opentest4j.",
                "net.jqwik.",
                "com.tngtech.",
                "tools.jackson.");

        private final boolean onTerminal =
                System.console() != null && System.console().isTerminal();
        private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();
        private final Map<String, Duration> timeByClass = new HashMap<>();
        private TestPlan plan;
        private int passed;
        private int failed;
        private int skipped;
        private long begunNanos;

        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            this.plan = plan;
            this.begunNanos = System.nanoTime();
        }

        @Override
        public void executionStarted(TestIdentifier test) {
            if (test.isTest()) startNanos.put(test, System.nanoTime());
        }

        @Override
        public synchronized void executionSkipped(TestIdentifier test, String reason) {
            var left = test.isTest()
                    ? 1
                    : plan.getDescendants(test).stream()
                            .filter(TestIdentifier::isTest)
                            .count();
            skipped += Math.max(1, (int) left);
            print("skipped " + name(test) + ": " + reason);
        }

        @Override
        public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
            var begun = startNanos.remove(test);
            if (begun != null && test.getSource().orElse(null) instanceof MethodSource method) {
                Duration took = Duration.ofNanos(System.nanoTime() - begun);
                timeByClass.merge(method.getClassName(), took, Duration::plus);
            }
            switch (result.getStatus()) {
                case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
                case ABORTED -> executionSkipped(test, message(result));
                case FAILED -> {
                    failed++;
                    print("FAILED " + name(test));
                    print(message(result).indent(4).stripTrailing());
                    result.getThrowable()
                            .ifPresent(problem -> frames(problem, test).forEach(this::print));
                }
            }
            if (test.isTest()) tellProgress(test);
        }

        /** On a terminal each test, elsewhere now and then: who reads a log is to see that it goes on. */
        private void tellProgress(TestIdentifier test) {
            if (onTerminal) {
                var progress = "%d passed, %d failed  %s".formatted(passed, failed, name(test));
                System.out.print(
                        "\r\033[K" + progress.substring(0, Math.min(TERMINAL_COLUMNS - 1, progress.length())) + "\r");
            } else if ((passed + failed) % TESTS_A_LINE == 0) {
                System.out.println(passed + failed + " tests have run");
            }
        }

        private static String message(TestExecutionResult result) {
            return Stream.iterate(result.getThrowable().orElse(null), problem -> problem != null, Throwable::getCause)
                    .map(problem -> problem.getClass().getName().startsWith("org.opentest4j.")
                            ? String.valueOf(problem.getMessage())
                            : problem.toString())
                    .distinct()
                    .collect(Collectors.joining("\ncaused by "));
        }

        /** Where it was thrown, and where in the test's method that was. */
        private static Stream<String> frames(Throwable problem, TestIdentifier test) {
            var ours = Stream.of(problem.getStackTrace())
                    .filter(frame -> NOT_OURS.stream().noneMatch(frame.getClassName()::startsWith))
                    .toList();
            var method = name(test).replaceFirst(" .*", "");
            var inTest = ours.stream()
                    .filter(frame -> Stream.of(frame.getMethodName().split("\\$")) // lambda$name$0
                            .anyMatch(part -> method.equals(frame.getClassName() + "." + part)));
            return Stream.concat(ours.stream().limit(1), inTest.limit(1))
                    .distinct()
                    .map(frame -> "    at " + frame.getClassName() + "." + frame.getMethodName() + "("
                            + frame.getFileName() + ":" + frame.getLineNumber() + ")");
        }

        /** Its class and method, and of several of the same method which one. */
        private static String name(TestIdentifier test) {
            var name = test.getSource().map(Tests::name).orElse(test.getDisplayName());
            var display = test.getDisplayName();
            return display.matches("\\w+(\\(.*\\))?") || !test.isTest() ? name : name + " " + display;
        }

        private synchronized void print(String line) {
            System.out.println(onTerminal ? "\r\033[K" + line : line);
        }

        synchronized void add(Counts counts) {
            passed += counts.passed();
            failed += counts.failed();
            skipped += counts.skipped();
        }

        /** @return the exit code */
        synchronized int finish() {
            print("Total time: "
                    + Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds() + " s."
                    + (timeByClass.isEmpty() ? "" : " The slowest classes, by the sum of their tests' times:"));
            timeByClass.entrySet().stream()
                    .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
                    .limit(SLOWEST_SHOWN)
                    .forEach(entry ->
                            print("%8.1f s  %s".formatted(entry.getValue().toMillis() / 1e3, entry.getKey())));
            print(passed + " passed, " + failed + " failed" + (skipped > 0 ? ", " + skipped + " skipped" : ""));
            if (group != Group.QUICK) {
                print(new Counts(passed, failed, skipped).line());
            }
            return failed == 0 && passed > 0 ? 0 : FAILED;
        }
    }
}
