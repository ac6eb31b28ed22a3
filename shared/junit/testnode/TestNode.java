///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//SOURCES *.java
// A test sees the library that `install` gives to Maven, and the rest of Core:
//SOURCES ../../../config/parts/Core.java
//RUNTIME_OPTIONS -ea
//MAIN junit.testnode.TestNode

package junit.testnode;

import bench.regression.TestProject;
import bench.run.JvmDefaults;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code test-node} verb. It is a script of its own, so that {@code check} does not need JUnit. */
@Command(
        name = "test-node",
        description = "Compiles and runs a JUnit test of a node, without Maven. Assertions are enabled.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every test passed",
            "1:a test failed, or the test does not compile",
            "2:no test failed, but none ran either",
            "64:bad command line: an unknown file or option, or a value out of range",
            "74:the compiled classes could not be written"
        },
        exitCodeOnInvalidInput = ExitCodes.USAGE,
        exitCodeOnExecutionException = ExitCodes.SOFTWARE,
        sortOptions = false,
        usageHelpAutoWidth = true)
public final class TestNode implements Callable<Integer> {
    private static final int MAX_SEEDS = 1_000_000;

    @Parameters(
            paramLabel = "FILE",
            description = "The test's source file. The classes that it uses are found beside it, in its project's src"
                    + " and test folders, and through //SOURCES lines.")
    private Path file;

    @Option(names = "--method", paramLabel = "NAME", description = "Run only the test method with this name.")
    private String method;

    @Option(names = "--seed", paramLabel = "K", description = "Run only this seed, unless a test names its own.")
    private Long seed;

    @Option(names = "--seeds", paramLabel = "N", description = "Run this many seeds, unless a test names its own.")
    private Integer seedCount;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    @Spec
    private CommandSpec spec;

    public static void main(String[] arguments) {
        JvmDefaults.fixLocaleAndTimeZone();
        System.exit(commandLine().execute(arguments));
    }

    /** Returns the verb, ready to execute. It sets system properties, so only one can run at a time. */
    public static CommandLine commandLine() {
        return new CommandLine(new TestNode());
    }

    @Override
    public Integer call() {
        try {
            requireValidArguments();
            return run();
        } catch (UserError e) {
            return fail(e.getMessage(), e.exitCode());
        } catch (SourceProblem e) {
            return fail(e.getMessage(), ExitCodes.FAIL);
        } catch (IOException e) {
            return fail("cannot compile the test: " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }

    private int fail(String message, int exitCode) {
        spec.commandLine().getErr().println(message);
        return exitCode;
    }

    private void requireValidArguments() {
        if (!Files.exists(file)) {
            throw new UserError("there is no file " + file);
        }
        if (!Files.isRegularFile(file) || !file.toString().endsWith(".java")) {
            throw new UserError(file + " is not a .java file. Name one with JUnit tests.");
        }
        if (seed != null && seedCount != null) {
            throw new UserError("--seed runs one seed and --seeds runs several. Use only one of them.");
        }
        if (seedCount != null) {
            UserError.unlessBetween("--seeds", seedCount, 1, MAX_SEEDS);
        }
    }

    private int run() throws IOException, SourceProblem {
        Path project = TestProject.of(file);
        System.setProperty(TestProject.PROPERTY, project.toString());
        System.setProperty("sim.command", Repository.launcher() + " test-node " + Shell.quoted(file.toString()));
        if (System.getProperty("sim.reports") == null) {
            System.setProperty("sim.reports", reportFolder(project).toString());
        }
        if (seed != null) {
            System.setProperty("sim.seed", seed.toString());
        }
        if (seedCount != null) {
            System.setProperty("sim.seeds", seedCount.toString());
        }
        try (var test = CompiledTest.of(TestSources.of(file, project))) {
            var run = new TestRun(spec.commandLine().getOut());
            run.execute(test, Optional.ofNullable(method));
            return run.printSummary(file, Optional.ofNullable(method));
        }
    }

    /** Git ignores {@code store} both in the course and in a workspace. */
    private static Path reportFolder(Path project) {
        return project.resolve("store").resolve("simulation-reports");
    }
}
