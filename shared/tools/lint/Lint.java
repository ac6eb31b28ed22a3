///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS com.puppycrawl.tools:checkstyle:14.6.0
//DEPS info.picocli:picocli:4.7.7
// The linted sources are compiled against this script's class path, so it includes their libraries:
//DEPS com.palantir.javaformat:palantir-java-format:2.103.0
//DEPS me.tongfei:progressbar:0.10.2
//DEPS org.apache.commons:commons-compress:1.28.0
//DEPS org.apache.commons:commons-statistics-distribution:1.3
//DEPS org.apache.ratis:ratis-server:3.3.0
//DEPS org.apache.ratis:ratis-grpc:3.3.0
//DEPS org.apache.ratis:ratis-metrics-default:3.3.0
//DEPS io.scalecube:scalecube-cluster:2.7.10
//DEPS io.projectreactor:reactor-core:3.9.1
//DEPS io.javalin:javalin:7.3.0
//DEPS io.micrometer:micrometer-registry-prometheus:1.18.1
//DEPS org.asciidoctor:asciidoctorj:3.1.0
//DEPS org.commonmark:commonmark:0.33.0
//DEPS org.commonmark:commonmark-ext-gfm-tables:0.33.0
//DEPS org.jline:jline-terminal:4.7.1
//DEPS org.jsoup:jsoup:1.24.1
//DEPS org.junit.jupiter:junit-jupiter-api:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS org.slf4j:slf4j-nop:2.0.20
//DEPS org.apache.kafka:kafka-clients:4.4.0
//DEPS org.webjars.npm:uplot:1.6.30
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS tools.jackson.dataformat:jackson-dataformat-toml:3.3.1
// Lint ends before the optimising compiler pays off:
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//RUNTIME_OPTIONS -XX:-UseG1GC -XX:-UseSerialGC -XX:-UseShenandoahGC -XX:-UseZGC -XX:+UseParallelGC
//SOURCES *.java
//SOURCES ../../bench/source/ScriptHeader.java
//SOURCES ../../bench/support/Folders.java
//SOURCES ../../text/*.java
//MAIN tools.lint.Lint

package tools.lint;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import text.Plural;

/** The {@code lint} verb: selects the files, runs Checkstyle and the compiler on them, and prints the problems. */
@Command(
        name = "lint",
        description = {
            "Checks Java files with Checkstyle (config/checkstyle.xml). Also compiles those that are not tests with"
                    + " -Xlint:all, and treats every warning as an error.",
            "Skips the files listed in config/lint-exempt.txt, and everything outside challenges, docs, shared and"
                    + " tests. Exits with 1 if it finds a problem."
        },
        exitCodeOnInvalidInput = Lint.USAGE)
public final class Lint implements Callable<Integer> {
    static final int PROBLEMS_FOUND = 1;
    static final int USAGE = 64;

    private final Path root;

    @Parameters(paramLabel = "PATH", description = "Java files or folders to check. Default: the whole repository.")
    private List<Path> paths = List.of();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    @Spec
    private CommandSpec spec;

    Lint(Path root) {
        this.root = root;
    }

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    /** Returns the verb, ready to execute. */
    public static CommandLine commandLine() {
        var root = Path.of(System.getProperty("bench.root", ""));
        return new CommandLine(new Lint(root));
    }

    @Override
    public Integer call() {
        try {
            return lint(new SourceTree(root.toRealPath()));
        } catch (LintException e) {
            spec.commandLine().getErr().println("lint: " + e.getMessage());
        } catch (IOException e) {
            spec.commandLine().getErr().println("lint: cannot read a file: " + e);
        }
        return USAGE;
    }

    private int lint(SourceTree tree) throws IOException, LintException {
        var exemptions = Exemptions.read(tree.root());
        var selected = paths.isEmpty() ? tree.javaFiles() : namedFiles(tree);
        var files = selected.stream().filter(file -> !exemptions.covers(file)).toList();

        SortedSet<Problem> problems = new TreeSet<>();
        if (paths.isEmpty()) {
            problems.addAll(exemptions.staleEntries());
        }
        var compiler = new FutureTask<>(() -> new CompilerCheck(tree).run(files));
        try (var thread = Executors.newSingleThreadExecutor()) {
            thread.execute(compiler);
            problems.addAll(StyleCheck.run(tree.root(), files));
        }
        if (compiler.state() == Future.State.FAILED) {
            throw new LintException("the compiler cannot run: " + compiler.exceptionNow());
        }
        problems.addAll(compiler.resultNow());

        PrintWriter out = spec.commandLine().getOut();
        problems.forEach(problem -> out.println(problem.describe(tree.root())));
        out.printf(
                "%s in %s (%d exempt)%n",
                Plural.count(problems.size(), "problem"),
                Plural.count(files.size(), "file"),
                selected.size() - files.size());
        return problems.isEmpty() ? 0 : PROBLEMS_FOUND;
    }

    /** Returns the project's Java files among the command line's paths, and mentions each path that has none. */
    private List<Path> namedFiles(SourceTree tree) throws IOException, LintException {
        var all = tree.javaFiles();
        var named = new TreeSet<Path>();
        for (var path : paths) {
            if (!Files.exists(path)) {
                throw new LintException(path + " does not exist. Name Java files or folders, or nothing to check all.");
            }
            var realPath = path.toRealPath();
            var found = all.stream().filter(file -> file.startsWith(realPath)).toList();
            if (found.isEmpty()) {
                spec.commandLine()
                        .getOut()
                        .println("Skipped " + path + ": only Java files in challenges, docs, shared and tests are"
                                + " checked.");
            }
            named.addAll(found);
        }
        return List.copyOf(named);
    }
}
