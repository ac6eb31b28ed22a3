package tools.score;

import bench.run.Outcome;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import workshop.judge.Reading;

/**
 * Where the figures of a {@link Row} come from.
 *
 * @param file the node's source or program, with slashes
 * @param fingerprint tells a notebook whether the row is up to date; empty outside a notebook
 * @param asProcesses whether the node ran in real time, and not in the simulator
 * @param bySeed each figure in each seed, by the figure's key
 */
public record Origin(String file, String fingerprint, boolean asProcesses, Map<String, List<Double>> bySeed) {
    public Origin {
        Objects.requireNonNull(file);
        Objects.requireNonNull(fingerprint);
        bySeed = new TreeMap<>(bySeed);
        bySeed.replaceAll((_, values) -> List.copyOf(values));
    }

    static Origin of(Entrant entrant, boolean asProcesses, List<Outcome> outcomes) {
        var bySeed = new TreeMap<String, List<Double>>();
        Reading.of(outcomes).forEach((figure, reading) -> bySeed.put(figure.key(), reading.bySeed()));
        return new Origin(withSlashes(entrant.file()), "", asProcesses, bySeed);
    }

    public static String withSlashes(Path file) {
        return file.toString().replace(File.separatorChar, '/');
    }
}
