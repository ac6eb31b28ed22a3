package bench.slice;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Links what a node reads from a file to the writes whose bytes it found there, in any incarnation. */
final class Disks {
    private record File(String node, Object name) {}

    private record Written(Step call, String bytes) {}

    private final Map<File, List<Written>> files = new HashMap<>();

    /** @param result of a method of {@link node.Disk} */
    void link(Step result, List<Step> arguments) {
        if (arguments.isEmpty()) {
            return;
        }
        List<Written> writes =
                files.computeIfAbsent(new File(result.node(), arguments.getFirst().value), _ -> new ArrayList<>());
        if (arguments.getLast().value instanceof byte[] bytes) {
            writes.add(new Written(result, new String(bytes, ISO_8859_1)));
        } else if (result.value instanceof byte[] bytes) {
            result.dependingOn(surviving(writes, new String(bytes, ISO_8859_1)));
        }
    }

    /** A crash may have lost any of the writes, so this replays those that fit the content. */
    private static List<Step> surviving(List<Written> writes, String content) {
        var found = new ArrayList<Step>();
        int position = 0;
        for (Written write : writes) {
            if (write.call().method.equals("replace") && content.startsWith(write.bytes())) {
                found.clear();
                position = 0;
            }
            if (content.startsWith(write.bytes(), position)) {
                found.add(write.call());
                position += write.bytes().length();
            }
        }
        return found;
    }
}
