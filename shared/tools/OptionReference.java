package tools;

import cli.Bench;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import text.MarkupTable;

/** Renders the help of the users' verbs as AsciiDoc, so that the manual and {@code --help} have one source. */
final class OptionReference {
    private static final String REFERENCE = """
        [[options]]
        == Options

        %s\
        """;

    private record Row(String name, String syntax, String meaning) {
        static Row of(ArgSpec argument) {
            String meaning = text(argument.description());
            if (argument instanceof OptionSpec option) {
                String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
                return new Row(option.longestName(), String.join(", ", option.names()) + value, meaning);
            }
            return new Row(argument.paramLabel(), positional(argument), meaning);
        }

        List<String> cells() {
            return List.of(code(syntax), meaning);
        }
    }

    private OptionReference() {}

    static String render() {
        var sections = new ArrayList<String>();
        var firstVerbs = new HashMap<Row, String>();
        for (CommandLine command : Bench.commandLine(List.of()).getSubcommands().values()) {
            CommandSpec verb = command.getCommandSpec();
            if (!verb.usageMessage().hidden()) {
                sections.add(section(verb, firstVerbs));
                rows(verb).forEach(row -> firstVerbs.putIfAbsent(row, verb.name()));
            }
        }
        return REFERENCE.formatted(String.join("\n", sections));
    }

    /** @param firstVerbs the rows of earlier sections, which this one names without repeating them */
    private static String section(CommandSpec verb, Map<Row, String> firstVerbs) {
        var ownRows = new ArrayList<List<String>>();
        var sharedNames = new LinkedHashMap<String, List<String>>();
        for (Row row : rows(verb)) {
            if (firstVerbs.containsKey(row)) {
                sharedNames
                        .computeIfAbsent(firstVerbs.get(row), _ -> new ArrayList<>())
                        .add(code(row.name()));
            } else {
                ownRows.add(row.cells());
            }
        }
        var section = new StringBuilder("[[%s]]\n=== `%s`\n\n".formatted(verb.name(), verb.name()));
        section.append(text(verb.usageMessage().description())).append('\n');
        if (!ownRows.isEmpty()) {
            var table = new MarkupTable(List.of("Argument", "Meaning"), ownRows);
            section.append('\n').append(table.asciiDoc("cols=\"<2,<4\""));
        }
        sharedNames.forEach(
                (other, names) -> section.append("\nAs for <<%s>>: %s.\n".formatted(other, String.join(", ", names))));
        return section.toString();
    }

    private static List<Row> rows(CommandSpec verb) {
        Stream<OptionSpec> options = verb.options().stream().filter(option -> !option.usageHelp());
        return Stream.concat(verb.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .map(Row::of)
                .toList();
    }

    private static String positional(ArgSpec parameter) {
        String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
        return parameter.arity().min() == 0 ? "[" + label + "]" : label;
    }

    /** Marks options and placeholders as code. AsciiDoc would take them for dashes and attributes. */
    private static String text(String[] lines) {
        return String.join(" ", lines).replaceAll("(?<![\\w`])--[a-z-]*|\\{\\w+}", code("$0"));
    }

    private static String code(String text) {
        return "`+" + text + "+`";
    }
}
