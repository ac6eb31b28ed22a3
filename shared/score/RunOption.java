package score;

import java.util.Optional;
import java.util.stream.Stream;

/** An option of a run that {@code --sweep} can vary. */
public enum RunOption {
    RATE("rate", "--rate", "operations per second"),
    NODES("nodes", "--node-count", "nodes"),
    LATENCY("latency", "--latency", "network latency (ms)"),
    TIME_LIMIT("time-limit", "--time-limit", "length of the run (s)");

    private final String word;
    private final String flag;
    private final String label;

    RunOption(String word, String flag, String label) {
        this.word = word;
        this.flag = flag;
        this.label = label;
    }

    public static Optional<RunOption> named(String word) {
        return Stream.of(values()).filter(option -> option.word.equals(word)).findFirst();
    }

    String word() {
        return word;
    }

    String flag() {
        return flag;
    }

    public String label() {
        return label;
    }
}
