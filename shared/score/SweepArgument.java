package score;

import bench.support.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One thing that {@code --sweep} varies.
 *
 * @param values each a value or a range, as it was typed; empty if only the name was given
 */
public record SweepArgument(String name, List<String> values) {
    /** @param words the option's value, split at commas: {@code NAME=100}, {@code 200}, {@code rate=10..1000} */
    public static List<SweepArgument> parse(List<String> words) {
        Map<String, List<String>> byName = new LinkedHashMap<>();
        List<String> current = null;
        for (String word : words) {
            String[] parts = word.strip().split("=", 2);
            if (!parts[0].isEmpty() && Character.isJavaIdentifierStart(parts[0].codePointAt(0))) {
                current = byName.computeIfAbsent(parts[0], _ -> new ArrayList<>());
                Stream.of(parts).skip(1).forEach(current::add);
            } else if (current != null) {
                current.add(word.strip());
            } else {
                throw new UserError("--sweep " + word + " does not say what to vary. Write a name first, as in"
                        + " INTERVAL=100,200,400 or rate=10..1000.");
            }
        }
        return byName.entrySet().stream()
                .map(entry -> new SweepArgument(entry.getKey(), entry.getValue()))
                .toList();
    }
}
