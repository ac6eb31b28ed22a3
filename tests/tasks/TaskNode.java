package tasks;

import bench.run.Stage;
import bench.task.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import testing.EditedSolution;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * A node in a TOML file of this folder. It is correct if it {@code uses} a permission, and otherwise has a bug. Only
 * {@code stage} and {@code name} are required.
 *
 * @param exercise the exercise whose solution is edited, if that is not the stage's own
 * @param breaks quotes from the stage's task, or from the rules of every stage
 * @param uses quotes from the permissions that the node takes to the extreme
 * @param file an existing node. By default, the node is the stage's solution as a workspace gets it.
 * @param edits pairs of a text that occurs once in that solution or its given code, and its replacement
 * @param anomaly text that the output must contain. A {@code broken rule} must be the quoted one.
 * @param note whether the check passes, with the anomaly as a note
 * @param seed the official or stress run of the plain check that decides. The test then makes no other.
 * @param nodes the size of the official run that has this seed, if the stage has several
 */
record TaskNode(
        String stage,
        String exercise,
        String name,
        List<String> breaks,
        List<String> uses,
        String file,
        List<List<String>> edits,
        String anomaly,
        boolean note,
        Long seed,
        Integer nodes) {
    private record NodesFile(List<TaskNode> node) {}

    TaskNode {
        breaks = Objects.requireNonNullElse(breaks, List.of());
        uses = Objects.requireNonNullElse(uses, List.of());
        edits = Objects.requireNonNullElse(edits, List.of());
        anomaly = Objects.requireNonNullElse(anomaly, "");
    }

    static List<TaskNode> all() throws IOException {
        TomlMapper toml = TomlMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
        try (Stream<Path> files = Files.list(Path.of("tests", "tasks"))) {
            return files.filter(file -> file.toString().endsWith(".toml"))
                    .sorted()
                    .flatMap(file -> toml.readValue(file, NodesFile.class).node().stream())
                    .toList();
        }
    }

    boolean isCorrect() {
        return !uses.isEmpty();
    }

    List<String> quotes() {
        return isCorrect() ? uses : breaks;
    }

    /** Returns the obligations that it breaks, or the permissions that it uses. */
    List<Rule> rules() {
        return Stage.taskOf(stage).rules().stream()
                .filter(rule -> isCorrect() ? rule.kind() == Rule.Kind.ALLOWS : rule.isEnforced())
                .filter(rule -> quotes().stream().anyMatch(rule.sentence()::contains))
                .toList();
    }

    EditedSolution editedSolution() {
        EditedSolution solution = EditedSolution.of(Objects.requireNonNullElse(exercise, stage));
        if (!isCorrect() && stage.compareTo("8b") >= 0) {
            solution = solution.withoutStepDown();
        }
        for (List<String> edit : edits) {
            solution = solution.replacing(edit.getFirst(), edit.getLast());
        }
        return solution;
    }

    @Override
    public String toString() {
        return stage + " " + name;
    }
}
