package cli;

import bench.process.Platform;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a script's interpreter on a system that does not read {@code #!} lines itself.
 *
 * @param searchPath the value of {@code PATH}
 */
record Interpreter(Platform platform, String searchPath) {
    /** Python's launcher comes first, because the other two may only be advertisements for the Microsoft Store. */
    private static final List<String> PYTHONS = List.of("py", "python", "python3");

    /**
     * Returns the command that starts {@code program}, which may also be a program that needs no interpreter.
     *
     * @throws UserError if the program names no interpreter, or one that is not installed
     */
    List<String> command(Path program, String firstLine) {
        String fileName = program.getFileName().toString().toLowerCase(Locale.ROOT);
        if (platform.programSuffixes().stream().anyMatch(fileName::endsWith)) {
            return List.of(program.toString());
        }
        List<String> words = wordsOf(firstLine);
        if (words.isEmpty() && !fileName.endsWith(".py")) {
            throw new UserError(program + " is not a program for Windows. Name an .exe or .cmd file, or a script that"
                    + " begins with #! and its interpreter, or use WSL.");
        }
        String name = words.isEmpty() ? "python" : words.getFirst();
        boolean isPython = name.matches("python(3[.\\d]*)?");
        Path interpreter = find(isPython ? PYTHONS : List.of(name))
                .orElseThrow(() -> new UserError(
                        program + " needs " + name + ", which is not on your PATH. Install it, or use WSL.",
                        ExitCodes.FAIL));

        var command = new ArrayList<>(List.of(interpreter.toString()));
        if (isPython) {
            command.addAll(List.of("-X", "utf8")); // It would read and write pipes in the system's code page.
        }
        words.stream().skip(1).forEach(command::add);
        command.add(program.toString());
        return command;
    }

    /** Returns {@code [ruby, -w]} for both {@code #!/usr/bin/ruby -w} and {@code #!/usr/bin/env -S ruby -w}. */
    private static List<String> wordsOf(String firstLine) {
        if (!firstLine.matches("(?s)#!\\s*\\S.*")) {
            return List.of();
        }
        String command = firstLine.strip().replaceFirst("#!\\s*(\\S*/env\\s+(-S\\s*)?)?(\\S*/)?", "");
        return List.of(command.split("\\s+"));
    }

    private Optional<Path> find(List<String> names) {
        return names.stream().flatMap(this::onSearchPath).findFirst();
    }

    private Stream<Path> onSearchPath(String name) {
        return Stream.of(searchPath.split(File.pathSeparator))
                .flatMap(folder ->
                        platform.programSuffixes().stream().flatMap(suffix -> existing(folder, name + suffix)));
    }

    /** A program from the Microsoft Store is a link that Java cannot follow. */
    private static Stream<Path> existing(String folder, String fileName) {
        try {
            return Stream.of(Path.of(folder.replace("\"", ""), fileName).toAbsolutePath())
                    .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS));
        } catch (InvalidPathException _) {
            return Stream.empty(); // The shells skip a malformed entry too.
        }
    }
}
