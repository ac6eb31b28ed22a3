package cli;

import static java.util.stream.Collectors.joining;

import bench.support.Shell;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out {@code check --help}: one screen for a learner, and then the options that the chapters and guides use, by
 * purpose. The manual's reference has the rest. Picocli's own groups cannot do that, because they would have to cut
 * across the mixins that {@code check} shares with other verbs.
 */
final class CheckHelp {
    private static final String EXAMPLES = """

        Examples:
          ./jbang check src/Stage3c.java
          ./jbang check src/Stage3c.java --seed 7 --trace
          ./jbang check src/Stage3c.java --seeds 200 --faults all

        """;

    private static final String OTHER_OPTIONS =
            "%nThe other options, such as --json, are on the manual's page \"Commands\",%ndocs/commands.adoc in the"
                    + " course's folder.%n";

    private static final List<Group> GROUPS = List.of(
            new Group("Common options", "--seed --trace --report --play"),
            new Group("More runs and faults", "--seeds --faults --nemesis --nemesis-interval --stress --search"),
            new Group(
                    "The cluster and its clients",
                    "--workload --node-count --concurrency --rate --time-limit --latency --latency-dist"
                            + " --service-time --client"),
            new Group("What fails a run", "--availability --consistency-models --disk-quota"),
            new Group("After a failure", "--save-test --debug --no-story"),
            new Group("Real processes and other languages", "--processes --bin --jobs --sandbox"));

    private record Group(String heading, List<String> names) {
        Group(String heading, String names) {
            this(heading, List.of(names.split(" ")));
        }

        String render(Help help) {
            List<OptionSpec> options =
                    names.stream().map(help.commandSpec()::findOption).toList();
            Help.Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
            layout.addOptions(options, help.parameterLabelRenderer());
            return help.createHeading("%n%s:%n", heading) + layout;
        }
    }

    private CheckHelp() {}

    static void install(CommandSpec check) {
        var sections = check.usageMessage().sectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, CheckHelp::examplesAndArgument);
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CheckHelp::options);
    }

    private static String options(Help help) {
        String groups = GROUPS.stream().map(group -> group.render(help)).collect(joining());
        return groups + help.createHeading(OTHER_OPTIONS);
    }

    private static String examplesAndArgument(Help help) {
        String argument = help.commandSpec().positionalParameters().getFirst().description()[0];
        return help.createHeading(
                EXAMPLES.replace("./jbang", Shell.jbang()).replace("\n", "%n") + "STAGE|FILE: %s%n", argument);
    }
}
