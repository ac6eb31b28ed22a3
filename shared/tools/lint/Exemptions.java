package tools.lint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import text.Utf8;

/** The files that are older than the lint rules. They are listed explicitly, so that lint needs no git history. */
final class Exemptions {
    private static final String LIST = "config/lint-exempt.txt";

    private final Path list;

    /** For each exempt file, the line of the list that names it. */
    private final Map<Path, Integer> lineNumbers;

    private Exemptions(Path list, Map<Path, Integer> lineNumbers) {
        this.list = list;
        this.lineNumbers = lineNumbers;
    }

    static Exemptions read(Path root) throws IOException, LintException {
        var list = root.resolve(LIST);
        if (!Files.isRegularFile(list)) {
            throw new LintException(list + " is missing. Run ./jbang lint in a complete copy of the repository.");
        }
        var lines = Utf8.read(list).lines().toList();
        var lineNumbers = new HashMap<Path, Integer>();
        for (int index = 0; index < lines.size(); index++) {
            var entry = lines.get(index).strip();
            if (!entry.isEmpty() && !entry.startsWith("#")) {
                lineNumbers.put(root.resolve(entry), index + 1);
            }
        }
        return new Exemptions(list, lineNumbers);
    }

    boolean covers(Path file) {
        return lineNumbers.containsKey(file);
    }

    /** Reports entries whose file is gone. Such an entry would exempt a new file that takes the same name. */
    List<Problem> staleEntries() {
        var problems = new ArrayList<Problem>();
        lineNumbers.forEach((file, line) -> {
            if (!Files.exists(file)) {
                var message = file.getFileName() + " does not exist. Remove this line, or update it if the file moved.";
                problems.add(new Problem(list, line, message, "StaleExemption"));
            }
        });
        return problems;
    }
}
