package cli;

import bench.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The options that name a program to run as the node, and its arguments. */
final class ProgramOptions {
    private static final String END_OF_OPTIONS = "--";

    @Option(
            names = "--bin",
            paramLabel = "PROGRAM",
            description = "An executable to run as the node, in any language. Arguments after -- go to the program.")
    private Path program;

    @Option(
            names = "--bin-arg",
            paramLabel = "ARG",
            parameterConsumer = AnyWord.class,
            description = "One argument for the program, for use in the middle of a command line. May be repeated.")
    private List<String> arguments = new ArrayList<>();

    Optional<Path> program() {
        return Optional.ofNullable(program);
    }

    List<String> arguments() {
        return List.copyOf(arguments);
    }

    void addArguments(List<String> more) {
        arguments.addAll(more);
    }

    /** Returns the positional parameters that stand before {@code --}. Without a program, that is all of them. */
    List<String> ownWords(ParseResult command, List<String> words) {
        if (program == null && !arguments.isEmpty()) {
            throw new UserError("--bin-arg passes an argument to a program. Name the program with --bin.");
        }
        return words.subList(
                0, words.size() - afterEndOfOptions(command.expandedArgs()).size());
    }

    /** Returns the words after {@code --} as they were typed, without reading a word such as {@code @x} as a file. */
    List<String> trailingWords(ParseResult command) {
        List<String> typed = afterEndOfOptions(command.originalArgs());
        return typed.isEmpty() ? afterEndOfOptions(command.expandedArgs()) : typed;
    }

    private List<String> afterEndOfOptions(List<String> line) {
        for (int i = 0; program != null && i < line.size(); i++) {
            if (line.get(i).equals("--bin-arg")) {
                i++;
            } else if (line.get(i).equals(END_OF_OPTIONS)) {
                return line.subList(i + 1, line.size());
            }
        }
        return List.of();
    }

    /** Takes the next word even if it looks like one of our options. */
    private static final class AnyWord implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
            if (words.isEmpty()) {
                throw new ParameterException(command.commandLine(), "--bin-arg needs an argument");
            }
            option.<List<String>>getValue().add(words.pop());
        }
    }
}
