///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../config/parts/Core.java
//SOURCES *.java
// The work as a whole is to end soon, and no pause is too long. Java takes one collector only, and the user's variables may
// have named another:
//RUNTIME_OPTIONS -XX:-UseG1GC -XX:-UseSerialGC -XX:-UseShenandoahGC -XX:-UseZGC -XX:+UseParallelGC
// Nearly all of a run's objects die young, and a large young generation only adds page faults and cache misses:
//RUNTIME_OPTIONS -XX:NewRatio=15 -XX:+UseCompactObjectHeaders
// Huge pages make a large heap cheaper. Only Linux has the option, and it warns if the system has turned them off:
//RUNTIME_OPTIONS -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off
// Every stage has its own node classes, so the JIT compiler never rests. It has less to do if it inlines less:
//RUNTIME_OPTIONS -XX:FreqInlineSize=70 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=7
// Where the memory is all but full, collecting takes all the time, and a signal would wait for minutes:
//RUNTIME_OPTIONS -XX:GCHeapFreeLimit=10
// JLine controls the terminal through the foreign function API:
//RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED
//MAIN cli.Bench
//TRAINING check 1 --seeds 2

package cli;

import bench.process.TrialStart;
import bench.run.JvmDefaults;
import bench.run.OutOfMemory;
import bench.source.Guard;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.Spelling;
import bench.support.Stdout;
import bench.support.Symbols;
import bench.support.UserError;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import sim.runtime.NodeEnded;

/** The verbs. */
@Command(
        name = "jbang",
        description = "Tests distributed systems in a deterministic simulator.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "VERB")
public final class Bench {
    // Entries for a verb's list of exit codes.
    public static final String USAGE_TEXT =
            "64:bad command line: an unknown stage, file or option, or a value out of range";
    public static final String IO_ERROR_TEXT =
            "74:an output could not be written, for example because the disk is full";

    private static final List<Class<?>> VERBS = List.of(
            StartCommand.class,
            TaskCommand.class,
            HintCommand.class,
            SolutionCommand.class,
            ProgressCommand.class,
            CheckCommand.class,
            JudgeCommand.class,
            ClusterCommand.class,
            DurabilityCommand.class,
            WatchCommand.class,
            PlayCommand.class,
            BinCommand.class,
            MaelstromCommand.class,
            ScoreCommand.class,
            CompileNodeCommand.class,
            AutoComplete.GenerateCompletion.class);

    private Bench() {}

    public static void main(String[] arguments) {
        run(List.of(), arguments);
    }

    /** Runs a command line, with these verbs in addition to the users', and exits. */
    public static void run(List<Class<?>> moreVerbs, String[] arguments) {
        var sink = new Stdout(new FileOutputStream(FileDescriptor.out));
        var stdout = Symbols.printingTo(sink, System.out.charset());
        var stderr = Symbols.printingTo(System.err, System.err.charset());
        JvmDefaults.install(System.err);
        System.setIn(InputStream.nullInputStream()); // a node must not wait for what is not for it
        var exit = new Exit();
        exit.refuseOthers(stderr);
        Thread.setDefaultUncaughtExceptionHandler((thread, problem) -> tellUncaught(problem, stderr));
        try {
            int exitCode = commandLine(moreVerbs, arguments)
                    .setOut(stdout)
                    .setErr(stderr)
                    .execute(arguments);
            stdout.flush();
            sink.problem().ifPresent(problem -> stderr.println("stdout cannot be written: " + problem));
            exit.with(sink.problem().isPresent() && exitCode == ExitCodes.PASS ? ExitCodes.IO_ERROR : exitCode);
        } catch (Error e) { // for which picocli has no handler
            exit.with(tellDefect(e, stderr));
        }
    }

    /** A node may have threads of its own, though it should not. */
    private static void tellUncaught(Throwable problem, PrintWriter err) {
        var place = Guard.place(problem.getStackTrace());
        if (place.isEmpty()) tellDefect(problem, err);
        else if (!(problem instanceof NodeEnded)) // else it has been told
        err.println("a thread started by a node threw " + problem + ", at "
                + place.get().getFileName() + ":" + place.get().getLineNumber());
    }

    /** Says that it was nobody's mistake but ours; or perhaps a node's, since all share the memory. */
    private static int tellDefect(Throwable problem, PrintWriter err) {
        if (OutOfMemory.caused(problem)) {
            err.println("Out of memory (" + (Runtime.getRuntime().maxMemory() >> 20)
                    + " MB). Check whether a node's state grows without bound, or allow more with"
                    + " JAVA_TOOL_OPTIONS=-Xmx8g.");
            return ExitCodes.VACUOUS;
        }
        try {
            var file = Files.createTempFile("bench-defect-", ".txt");
            try (var trace = new PrintWriter(file.toFile())) {
                problem.printStackTrace(trace);
            }
            err.println("This is a bug in the judge, not in your node: " + problem);
            err.println("Please report it with your command and the stack trace in " + file);
        } catch (IOException e) {
            problem.printStackTrace(err);
        }
        return ExitCodes.SOFTWARE;
    }

    /** Returns the verbs that these arguments need. Picocli reads the options of each added verb by reflection. */
    private static List<Class<?>> verbsFor(List<Class<?>> moreVerbs, String... arguments) {
        String name = arguments.length == 0 ? "" : arguments[0];
        List<Class<?>> all = Stream.concat(VERBS.stream(), moreVerbs.stream()).toList();
        List<Class<?>> named = all.stream()
                .filter(verb -> verb.getAnnotation(Command.class).name().equals(name))
                .toList();
        boolean describesOtherVerbs = name.equals("generate-completion");
        return named.isEmpty() || describesOtherVerbs ? all : named;
    }

    /** Returns a parser for these arguments. Without any, it knows every verb. */
    public static CommandLine commandLine(List<Class<?>> moreVerbs, String... arguments) {
        var bench = new CommandLine(new Bench());
        verbsFor(moreVerbs, arguments).forEach(bench::addSubcommand);
        withoutVersion(bench);
        var whole = number("whole number up to " + Integer.MAX_VALUE, Integer::valueOf);
        var fraction = number("number", Double::valueOf);
        bench.registerConverter(int.class, whole)
                .registerConverter(Integer.class, whole)
                .registerConverter(Long.class, number("whole number up to " + Long.MAX_VALUE, Long::valueOf))
                .registerConverter(double.class, fraction)
                .registerConverter(Double.class, fraction);
        CommandLine check = bench.getSubcommands().get("check");
        if (check != null) {
            CheckHelp.install(check.getCommandSpec());
        }
        CommandLine completion = bench.getSubcommands().get("generate-completion");
        if (completion != null) {
            completion.getCommandSpec().usageMessage().hidden(true); // for shells
        }
        return bench.setParameterExceptionHandler(Bench::explain)
                .setExecutionExceptionHandler((problem, command, parsed) -> tell(problem, command.getErr()));
    }

    private static int tell(Exception problem, PrintWriter err) {
        if (problem instanceof InvalidPathException name) {
            err.println("\"" + name.getInput() + "\" cannot be the name of a file: " + name.getReason());
            return ExitCodes.USAGE;
        }
        int exitCode = switch (problem) {
            case SourceProblem atFault -> ExitCodes.FAIL;
            case UserError mistake -> mistake.exitCode();
            case TrialStart.Failure _ -> ExitCodes.UNAVAILABLE;
            default -> ExitCodes.SOFTWARE;
        };
        if (exitCode == ExitCodes.SOFTWARE) return tellDefect(problem, err);
        err.println(problem.getMessage());
        return exitCode;
    }

    /** Picocli would speak of ints and doubles. */
    private static <N> ITypeConverter<N> number(String kind, ITypeConverter<N> parser) {
        return word -> {
            try {
                return parser.convert(word);
            } catch (NumberFormatException e) {
                throw new TypeConversionException("\"" + word + "\" is not a " + kind);
            }
        };
    }

    /** Verbs have no version of their own, though picocli would give them an option for it. */
    private static void withoutVersion(CommandLine command) {
        var spec = command.getCommandSpec();
        var version = spec.findOption("--version");
        if (version != null) spec.remove(version);
        command.getSubcommands().values().forEach(Bench::withoutVersion);
    }

    /** One message, the likely meaning of a slip, and where to read more; not the whole manual. */
    private static int explain(ParameterException problem, String[] arguments) {
        var command = problem.getCommandLine();
        PrintWriter err = command.getErr();
        if (command.getParent() != null) {
            err.println(problem.getMessage());
            CommandLine.UnmatchedArgumentException.printSuggestions(problem, err);
            err.println("See " + Shell.jbang() + " " + command.getCommandName() + " --help");
            return ExitCodes.USAGE;
        }
        if (arguments.length > 0 && arguments[0].equals("reset")) {
            err.println("there is no verb \"reset\". To get a starter back, move the exercise's file out of src, and"
                    + " run " + Shell.jbang()
                    + " start in your workspace. Your other files and your progress stay as they are.");
            return ExitCodes.USAGE;
        }
        var known = Repository.verbsAndStages();
        err.println(
                arguments.length == 0
                        ? "a verb is missing."
                        : "there is no verb or stage \"" + arguments[0] + "\"." + Spelling.hint(arguments[0], known));
        err.println("Choose one of " + String.join(", ", known) + ". Run " + Shell.jbang()
                + " --all to see what each does.");
        return ExitCodes.USAGE;
    }
}
