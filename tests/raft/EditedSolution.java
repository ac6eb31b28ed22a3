package raft;

import static org.junit.jupiter.api.Assertions.assertFalse;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import workshop.ExerciseSource;
import workshop.Setup;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/** A solution of stage 8 in a single file, as a workspace gets it, with changes. Each change must find its text. */
record EditedSolution(Exercise exercise, String source) {
    private static final Catalog CATALOG = Catalog.read(Path.of(""));

    static EditedSolution of(String stage) {
        Exercise exercise = CATALOG.find(stage).orElseThrow();
        return new EditedSolution(exercise, ExerciseSource.solution(exercise));
    }

    EditedSolution replacing(String old, String replacement) {
        return changedTo(source.replace(old, replacement), old);
    }

    EditedSolution withElectionTimeout(int millis) {
        return replacing("TIMEOUT = Duration.ofMillis(150)", "TIMEOUT = Duration.ofMillis(" + millis + ")");
    }

    /** Leaves the judge only what clients see. */
    EditedSolution withoutInvariantsAndHints() {
        String bare = source.replaceAll("(?m)^ *(invariants\\.agree|assert |hints\\.mark).*$", "")
                .replaceAll("hints\\.vary\\(\"[^\"]*\", (\\w+), \\d+\\)", "$1");
        return changedTo(bare, "invariants");
    }

    private EditedSolution changedTo(String changed, String sought) {
        assertFalse(changed.equals(source), "the solution lacks " + sought);
        return new EditedSolution(exercise, changed);
    }

    Check check(Path workspace, String... options) throws IOException {
        Path file =
                Files.writeString(Setup.run(Path.of(""), workspace).workspace().file(exercise), source);
        return Check.run(Stream.concat(Stream.of("check", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }
}
