package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.check.SideBySide;
import bench.check.Target;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideBySideTest {
    @ParameterizedTest
    @CsvSource({"4, 2, 4", "4, 64, 4", "3c, 2, 3", "3d, 2, 1", "3d, 8, 1", "5c, 2, 1", "5c, 8, 4"})
    void lightRunsShareACoreButTimedOnesRunAlone(String stage, int cores, int runs) {
        assertEquals(runs, SideBySide.runs(Target.named(stage).trials(List.of()), cores));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3d, 2", "4, 16"})
    void smallRunsGoOnBesideTheOthersOnlyIfTheyMostlyWait(String stage, int runs) {
        assertEquals(runs, SideBySide.smallRuns(Target.named(stage).trials(List.of()), 2));
    }
}
