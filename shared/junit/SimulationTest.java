package junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a test once for each seed, until one fails. The test and its {@code BeforeEach} and {@code AfterEach} methods may
 * take a {@link sim.Simulator}, which is new for each seed and is closed afterwards.
 *
 * {@snippet :
 * @SimulationTest(seeds = 100)
 * void aValueCrossesAHealedPartition(Simulator simulator) {
 *     Cluster<BroadcastNode> cluster = simulator.cluster(3, BroadcastNode::new);
 * }
 * }
 *
 * <p>A failure names its seed and an HTML report. Recording the nodes' state is slow, so the failing seed is run once
 * more to add it to the report. JUnit lists that repetition as skipped.
 *
 * <p>The system property {@code sim.seed} runs a single seed, {@code sim.seeds} changes the number of seeds, and {@code
 * sim.reports} names the folder for reports.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SimulationExtension.class)
public @interface SimulationTest {
    /** Runs the seeds from 1 to this number. */
    int seeds() default Settings.DEFAULT_SEEDS;

    /** Runs only these seeds, whatever {@link #seeds} and the system properties say. */
    long[] seed() default {};
}
