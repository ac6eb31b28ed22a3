///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.asciidoctor:asciidoctorj:3.1.0
//DEPS org.jsoup:jsoup:1.24.1
//DEPS org.webjars.npm:lunr:2.3.9
//DEPS org.commonmark:commonmark:0.33.0
//DEPS org.commonmark:commonmark-ext-gfm-tables:0.33.0
// Asciidoctor is JRuby, which ends before more JIT pays, or its own:
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//RUNTIME_OPTIONS -Djruby.compile.mode=OFF
//RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED
//RUNTIME_OPTIONS --sun-misc-unsafe-memory-access=allow
//SOURCES *.java
//SOURCES ../../config/parts/Core.java
//MAIN site.Book

package site;

import bench.support.Location;
import bench.support.Stdout;
import bench.support.Symbols;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The verbs that show the course. */
@Command(
        name = "jbang",
        description = "Shows the course, in a browser or in the terminal.",
        subcommands = {BookCommand.class, ReadCommand.class, ListCommand.class},
        synopsisSubcommandLabel = "VERB")
public final class Book {
    private static final int BROKEN = 1;
    static final int USAGE = 64;
    private static final int IO_ERROR = 74;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    private Book() {}

    public static void main(String[] arguments) {
        var sink = new Stdout(new FileOutputStream(FileDescriptor.out));
        var stdout = Symbols.printingTo(sink, System.out.charset());
        int exitCode = commandLine().setOut(stdout).execute(arguments);
        stdout.flush();
        sink.problem().ifPresent(problem -> System.err.println("stdout cannot be written: " + problem));
        System.exit(exitCode == 0 && sink.problem().isPresent() ? IO_ERROR : exitCode);
    }

    public static CommandLine commandLine() {
        return new CommandLine(new Book()).setExecutionExceptionHandler((problem, command, parsed) -> {
            switch (problem) {
                case BrokenBook broken -> broken.problems().forEach(command.getErr()::println);
                case Refusal refusal -> {
                    command.getErr().println(refusal.getMessage());
                    return USAGE;
                }
                case IOException _, UncheckedIOException _ -> {
                    command.getErr().println("cannot read or write a file: " + reason(problem));
                    return IO_ERROR;
                }
                default -> throw problem;
            }
            return BROKEN;
        });
    }

    /** The message of a subclass is often just a path, so its name has to say what went wrong. */
    static String reason(Exception problem) {
        return problem.getClass() == IOException.class ? problem.getMessage() : problem.toString();
    }

    /** A mistake on the command line, or a folder that is not ours to write to. */
    static final class Refusal extends RuntimeException {
        Refusal(String message) {
            super(message, null, false, false);
        }
    }

    /** The clone's top folder. */
    static Path root() {
        return Location.find().orElseThrow(() -> new Refusal(Location.NOT_FOUND));
    }
}
