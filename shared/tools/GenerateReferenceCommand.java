package tools;

import cli.Output;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the {@link OptionReference}. The book runs this verb when it refreshes its generated files. */
@Command(
        name = "generate-reference",
        description = "Writes the manual's option reference.",
        hidden = true,
        mixinStandardHelpOptions = true)
final class GenerateReferenceCommand implements Runnable {
    @Option(names = "--adoc", paramLabel = "OUT", required = true, description = "The AsciiDoc file to write.")
    private Path adoc;

    @Override
    public void run() {
        new Output("--adoc", adoc).write(Output.text(OptionReference.render()));
    }
}
