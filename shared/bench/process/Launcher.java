package bench.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The {@code ./jbang} of the clone whose top folder is {@code root}. */
public record Launcher(Path root) {
    /** Prepares a command whose progress and errors go to this JVM's stderr. */
    public ProcessBuilder builder(List<String> arguments) {
        String script = Platform.current().launcherName();
        var command =
                new ArrayList<>(List.of(root.toAbsolutePath().resolve(script).toString()));
        command.addAll(arguments);
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    public ProcessBuilder builder(String... arguments) {
        return builder(List.of(arguments));
    }
}
