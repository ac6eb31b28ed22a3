package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.run.Stage;
import bench.support.UserError;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepHeaderTest {
    private static ConstantAxis axis(String variant, String name, String value) {
        Stage stage = Stage.find(variant.replaceFirst("-.*", "")).orElseThrow();
        var entrant = Entrant.ofUser(variant, stage, Path.of("challenges/variants", variant + ".java"));
        return ConstantAxis.of(entrant, new SweepArgument(name, List.of(value)));
    }

    @ParameterizedTest
    @CsvSource({
        "3d-hub-forgetful, PERIOD, HUB_INTERVAL",
        "4-one-key-cache, PERIOD, GOSSIP_INTERVAL",
        "4-write-then-read, MAX_STALENESS, MAX_STALENESS",
        "5c-unstable, PERIOD, SYNC_INTERVAL"
    })
    void aReleasedNameChangesItsConstant(String variant, String name, String declared, @TempDir Path folder)
            throws IOException {
        ConstantAxis axis = axis(variant, name, "77");

        Path copy = axis.node().write(folder, "Copy.java", axis.constant(), BigDecimal.valueOf(77));

        assertEquals(
                77, new TunedNode(copy).constant(declared).orElseThrow().value().intValue());
    }

    @ParameterizedTest
    @CsvSource({"0, 5c-slots.java", "2, 5c-cached-messages.java", "4, 5c-cached-log.java"})
    void stepsSelectARowOfTheLadder(BigDecimal steps, String file, @TempDir Path folder) throws IOException {
        ConstantAxis axis = axis("5c-cached-log", "STEPS", steps.toString());

        Path selected = axis.node().write(folder, "Copy.java", axis.constant(), steps);

        assertEquals(Files.readString(Path.of("challenges/variants", file)), Files.readString(selected));
    }

    @Test
    void aStepBeyondTheLadderIsRefused() {
        UserError error = assertThrows(UserError.class, () -> axis("5c-cached-log", "STEPS", "5"));

        assertEquals("--sweep STEPS: there is no step 5. Give values from 0 to 4.", error.getMessage());
    }

    @Test
    void aNameWithoutValuesOrWithARangeStaysOnTheLadder() {
        Entrant entrant = axis("5c-cached-log", "STEPS", "0").entrant();

        assertEquals(
                5,
                ConstantAxis.of(entrant, new SweepArgument("STEPS", List.of()))
                        .values()
                        .size());
        assertEquals(
                4, axis("5c-cached-log", "STEPS", "0..4").values().getLast().intValue());
    }
}
