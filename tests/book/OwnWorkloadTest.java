package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Runs.firstFailure;

import bench.checker.Checker;
import bench.edn.Notation;
import bench.explain.Explanation;
import bench.explain.Investigation;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Trial;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Client;
import bench.workload.Generator;
import bench.workload.Options;
import bench.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.Runs;

/** A workload that is not a built-in one gets its failures shrunk and explained. */
class OwnWorkloadTest {
    private static final String PARTITIONS =
            "--node-count 3 --rate 20 --time-limit 5 --nemesis partition --nemesis-interval 0.5";

    private static final String FORGETFUL_NODE = """
        import node.*;

        public class Forgetful extends Node {
            record Raise(long number) implements Request<RaiseOk> {}
            record RaiseOk() {}
            record Top() implements Request<TopOk> {}
            record TopOk(long number) {}
            record Whisper(long number) implements Notice {}

            long top;

            public Forgetful() {
                on(Top.class, request -> new TopOk(top));
                on(Whisper.class, whisper -> {
                    top = Math.max(top, whisper.number());
                });
                on(Raise.class, request -> {
                    top = Math.max(top, request.number());
                    peers().forEach(peer -> send(peer, new Whisper(request.number())));
                    return new RaiseOk();
                });
            }
        }
        """;

    /** The maximum workload, for tests to add one optional method to. */
    private static class ExtendedMaximum implements Workload<Maximum.Action> {
        private final Maximum maximum = new Maximum();

        @Override
        public String name() {
            return maximum.name();
        }

        @Override
        public Client<Maximum.Action> client(Options options) {
            return maximum.client(options);
        }

        @Override
        public Generator<Maximum.Action> generator(Options options, RandomGenerator random) {
            return maximum.generator(options, random);
        }

        @Override
        public Checker<Maximum.Action> checker(Options options) {
            return maximum.checker(options);
        }

        @Override
        public Notation<Maximum.Action> notation() {
            return maximum.notation();
        }
    }

    @Tag("long")
    @Test
    void aForgetfulNodeIsShrunkToOneRaiseAndExplainedByTheDroppedMessage(@TempDir Path folder)
            throws IOException, SourceProblem {
        Path file = Files.writeString(folder.resolve("Forgetful.java"), FORGETFUL_NODE);
        NodeSource source = NodeSource.read(file);
        Supplier<Node> nodes = source.load();
        Trial trial = new Trial(new Maximum(), Arguments.parse(PARTITIONS, List.of()), Limits.NONE);
        Failure failure = firstFailure(nodes, trial);
        Investigation.Found found = new Investigation(source, nodes, () -> {})
                .investigate("maximum", failure, "mvn test")
                .orElseThrow();

        Explanation explanation = found.explanation();
        assertEquals("forgotten", explanation.anomaly());
        assertEquals(List.of("1 raise"), explanation.shrunk().operations());
        assertEquals(List.of("1 partition"), explanation.shrunk().faults());
        assertEquals("not resent", explanation.cause());
        Maximum.Action.Raise raise = (Maximum.Action.Raise)
                found.outcome().history().ops().getFirst().action();
        String dropped = "n\\d sent " + raise.value() + " to n\\d once, and .*partition.*";
        assertTrue(explanation.why().matches(dropped), explanation::why);
    }

    @Test
    void theWorkloadsOwnSimplificationIsUsed() {
        Workload<Maximum.Action> rounding = new ExtendedMaximum() {
            @Override
            public List<Maximum.Action> simplify(Maximum.Action action) {
                boolean isLarge = action instanceof Maximum.Action.Raise(long value) && value > 1000;
                return isLarge ? List.of(new Maximum.Action.Raise(1000)) : List.of();
            }
        };
        assertEquals(List.of(new Maximum.Action.Raise(1000)), shrunkActions(rounding));
    }

    @Test
    void theWorkloadsOwnRecognisableValuesAreUsed() {
        Workload<Maximum.Action> recognisable = new ExtendedMaximum() {
            @Override
            public Maximum.Action withRecognisableValue(Maximum.Action action) {
                return action instanceof Maximum.Action.Raise ? new Maximum.Action.Raise(777) : action;
            }
        };
        assertEquals(List.of(new Maximum.Action.Raise(777)), shrunkActions(recognisable));
    }

    @Test
    void aSimplificationThatChangesNothingDoesNotKeepTheShrinkerBusy() {
        Shrinker shrinker = shrinker(new ExtendedMaximum() {
            @Override
            public List<Maximum.Action> simplify(Maximum.Action action) {
                return List.of(action);
            }
        });
        shrinker.shrink();
        assertFalse(shrinker.isCutShort());
    }

    @Test
    void theShrinkerKeepsToOptionsThatTheGeneratorAccepts() {
        Workload<Maximum.Action> threeNodes = new ExtendedMaximum() {
            @Override
            public Generator<Maximum.Action> generator(Options options, RandomGenerator random) {
                if (options.nodeCount() < 3) {
                    throw new IllegalArgumentException("needs three nodes");
                }
                return super.generator(options, random);
            }
        };
        assertEquals(3, shrinker(threeNodes).shrink().trial().options().nodeCount());
        assertEquals(2, shrinker(new Maximum()).shrink().trial().options().nodeCount());
    }

    private static List<Maximum.Action> shrunkActions(Workload<Maximum.Action> workload) {
        Trial shrunk = shrinker(workload).shrink().trial();
        assertEquals("maximum", shrunk.options().workload());
        return shrunk.script().orElseThrow().actions(workload);
    }

    private static Shrinker shrinker(Workload<Maximum.Action> workload) {
        Supplier<Node> nodes = CarryingOnTest.ForgetfulNode::new;
        Trial original = Runs.trial(PARTITIONS).with(workload);
        Shrinker.Runner runner = (trial, seed, trace) -> Runs.simulate(nodes, trial, seed, trace);
        return new Shrinker(runner, "forgotten", firstFailure(nodes, original));
    }
}
