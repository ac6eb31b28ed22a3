package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The recordings of {@code docs/scenarios}, cached until a source that they depend on changes. The recorder is a script
 * of its own, so that {@code read} and {@code list} do not have to compile the simulator.
 *
 * @param root the repository's top folder
 */
record ScenarioRecordings(Path root) {
    private static final String RECORDER = "docs/scenarios/Scenarios.java";

    private static final String CACHE = "build/scenarios.json";
    private static final int CACHE_VERSION = 2;
    private static final List<String> INPUTS =
            List.of("challenges", "docs/puzzles", "docs/scenarios", "shared", "tests/gallery", "tests/raft/nodes");

    /**
     * Returns the recorder's output: the scenarios, the puzzles and the stages' limits.
     *
     * @throws BrokenBook if a scenario does not show what its captions say
     */
    JsonNode load() throws IOException {
        String key = "version " + CACHE_VERSION + ", inputs " + checksumOfInputs();
        JsonNode cached = readCache().path(key);
        return cached.isObject() ? cached : record(key);
    }

    private JsonNode readCache() {
        try {
            return JsonMapper.shared().readTree(root.resolve(CACHE));
        } catch (JacksonException _) {
            return MissingNode.getInstance(); // A missing or damaged cache is recorded again.
        }
    }

    private JsonNode record(String key) throws IOException {
        Path cache = root.resolve(CACHE).toAbsolutePath();
        Path fresh = Files.createTempFile(Files.createDirectories(cache.getParent()), "scenarios-", ".json");
        try {
            var launcher = new Checks(root, new PrintWriter(Writer.nullWriter()));
            launcher.run(List.of("run", RECORDER), List.of(fresh.toString()), Checks.PASS);
            JsonMapper mapper = JsonMapper.shared();
            JsonNode recordings = mapper.readTree(fresh);
            Files.writeString(
                    fresh, mapper.createObjectNode().set(key, recordings).toString());
            Files.move(fresh, cache, StandardCopyOption.ATOMIC_MOVE);
            return recordings;
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private long checksumOfInputs() throws IOException {
        var checksum = new CRC32();
        for (String folder : INPUTS) {
            try (Stream<Path> files = Files.walk(root.resolve(folder))) {
                for (Path file :
                        files.filter(ScenarioRecordings::isSource).sorted().toList()) {
                    checksum.update(root.relativize(file).toString().getBytes(UTF_8));
                    checksum.update(Files.readAllBytes(file));
                }
            }
        }
        return checksum.getValue();
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java") && Files.isRegularFile(file);
    }
}
