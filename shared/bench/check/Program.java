package bench.check;

import bench.support.Shell;
import java.nio.file.Path;
import java.util.List;

/** An executable that is run as a node, with its arguments. */
public record Program(Path path, List<String> arguments) {
    public Program {
        arguments = List.copyOf(arguments);
    }

    /** Returns the options that name this program, quoted for a shell. More options may follow them. */
    public String asOptions() {
        var text = new StringBuilder("--bin ").append(Shell.quoted(path.toString()));
        arguments.forEach(argument -> text.append(" --bin-arg ").append(Shell.quoted(argument)));
        return text.toString();
    }
}
