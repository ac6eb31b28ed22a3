package site;

import bench.process.Children;
import bench.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The recordings of the scenarios and puzzles, which are kept with the measured data. Their names are like {@code
 * puzzles/LoseAValue}, and the recording {@code index} lists the others. The recorder is a script of its own, which is
 * not even compiled while all recordings are current.
 *
 * @param root the repository's top folder
 */
public record ScenarioRecordings(Path root) {
    private static final String RECORDER = "docs/scenarios/Scenarios.java";
    private static final String INDEX = "index";
    private static final Path STORED = Measurement.FOLDER.resolve("recordings");

    /** Building the site changes no tracked file, so it keeps its own recordings here. */
    private static final Path CACHE = Path.of("build", "recordings");

    /**
     * Returns the {@code scenarios} and {@code puzzles} by class name, and the {@code limits} by stage. Records those
     * again whose definition or nodes have changed.
     *
     * @throws BrokenBook if one of those does not show what its text says
     */
    JsonNode load() throws IOException {
        recordStale(CACHE);
        ObjectNode all = JsonMapper.shared().createObjectNode();
        all.set("limits", data(INDEX, CACHE).path("limits"));
        for (String name : names(data(INDEX, CACHE))) {
            String[] kindAndClass = name.split("/");
            all.withObjectProperty(kindAndClass[0]).set(kindAndClass[1], data(name, CACHE));
        }
        return all;
    }

    /** Refreshes the stored recordings whose definition or nodes have changed. */
    void storeStale() throws IOException {
        recordStale(STORED);
    }

    /** Refreshes every stored recording, as a change to the simulator or the judge may require. */
    void storeAll() throws IOException {
        record(List.of(), STORED);
    }

    /** Returns a stored recording, unless it is missing, damaged or stale. */
    public Optional<RecordingFile> stored(String name) throws IOException {
        return RecordingFile.readCurrent(root, file(STORED, name));
    }

    /** Returns the stored files that the index lists, relative to the repository. */
    List<Path> storedFiles() {
        Stream<String> listed = RecordingFile.read(root.resolve(file(STORED, INDEX))).stream()
                .flatMap(index -> names(index.data()).stream());
        return Stream.concat(Stream.of(INDEX), listed)
                .map(name -> file(STORED, name))
                .toList();
    }

    /** Returns advice for a contributor if a source of a stored recording has changed. */
    Optional<String> reminder() throws IOException {
        for (Path file : storedFiles()) {
            if (Files.exists(root.resolve(file))
                    && RecordingFile.readCurrent(root, file).isEmpty()) {
                return Optional.of(file + " is stale. Before you commit, run ./jbang book --measure index");
            }
        }
        return Optional.empty();
    }

    private static Path file(Path folder, String name) {
        return folder.resolve(name + ".json");
    }

    private static List<String> names(JsonNode index) {
        return index.path("names").valueStream().map(JsonNode::asString).toList();
    }

    private Optional<RecordingFile> current(String name, Path folder) throws IOException {
        Optional<RecordingFile> stored = stored(name);
        return stored.isPresent() ? stored : RecordingFile.readCurrent(root, file(folder, name));
    }

    private JsonNode data(String name, Path folder) throws IOException {
        return current(name, folder)
                .orElseThrow(
                        () -> new BrokenBook(List.of("a source of " + name + " changed during the build: build again")))
                .data();
    }

    private void recordStale(Path folder) throws IOException {
        if (current(INDEX, folder).isEmpty()) {
            record(List.of(INDEX), folder);
        }
        var stale = new ArrayList<String>();
        for (String name : names(data(INDEX, folder))) {
            if (current(name, folder).isEmpty()) {
                stale.add(name);
            }
        }
        if (!stale.isEmpty()) {
            record(stale, folder);
        }
    }

    /** Runs the recorder, which shows its progress on standard error. Without names, it records everything. */
    private void record(List<String> names, Path folder) throws IOException {
        Path output = Files.createTempFile("recordings-", ".json");
        try {
            var words = new ArrayList<>(List.of("run", RECORDER, output.toString()));
            words.addAll(names);
            Children.Finished recorder = Children.run(new Launcher(root)
                    .builder(words)
                    .directory(root.toAbsolutePath().toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT));
            Children.requireToLive();
            if (recorder.exitCode() != 0) {
                String heading = RECORDER + " exited with code " + recorder.exitCode();
                throw new BrokenBook(
                        Stream.concat(Stream.of(heading), recorder.output().lines())
                                .toList());
            }
            for (Map.Entry<String, JsonNode> recorded :
                    JsonMapper.shared().readTree(output).properties()) {
                RecordingFile.of(recorded.getValue()).write(root.resolve(file(folder, recorded.getKey())));
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }
}
