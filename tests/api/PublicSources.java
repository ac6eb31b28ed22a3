package api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source files of the types under "What is public" in {@code docs/testing.adoc}. */
final class PublicSources {
    /** {@code GroupNode} extends these solutions, so what it inherits from them is public too. */
    static final List<Path> DEPENDENCIES = Stream.of("8a", "8b", "8c", "8d")
            .map(stage -> Path.of("challenges", stage + ".java"))
            .toList();

    private static final List<String> WHOLE_FOLDERS = List.of(
            "shared/node",
            "shared/kv",
            "shared/junit",
            "shared/sim",
            "challenges/raft",
            "challenges/shards",
            "challenges/variants/parts");

    /** The files in {@code shared/bench/checker} with the actions that saved tests name. */
    private static final List<String> ACTIONS = List.of(
            "EchoChecker",
            "UniqueIdsChecker",
            "counter/CounterAction",
            "election/Status",
            "kafka/KafkaAction",
            "linearizable/KvAction",
            "set/SetAction",
            "txn/MicroOp",
            "txn/Txn");

    private static final Pattern TABLE_ROW = Pattern.compile("^\\|`(bench[.a-z]+)` \\|(.*)$", Pattern.MULTILINE);

    private PublicSources() {}

    static List<Path> all() throws IOException {
        var sources = new ArrayList<Path>();
        for (String folder : WHOLE_FOLDERS) {
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        ACTIONS.forEach(name -> sources.add(Path.of("shared/bench/checker", name + ".java")));
        Matcher row = TABLE_ROW.matcher(Files.readString(Path.of("docs/testing.adoc")));
        while (row.find()) {
            for (String type : row.group(2).replace("`", "").split(", ")) {
                sources.add(Path.of("shared", row.group(1).replace('.', '/'), type + ".java"));
            }
        }
        return sources;
    }
}
