package bench.regression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.edn.JsonActions;
import bench.run.Arguments;
import bench.run.Script;
import bench.run.Simulation;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.workload.Options;
import bench.workload.Workloads;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.FaultSchedule;

/** The parts of a saved test mean exactly what they were written from. */
class TestSourceTest {
    private final JavaExpressions java = new JavaExpressions("Saved");

    @Test
    void actionsOfEveryWorkload() throws Exception {
        var values = new ArrayList<Object>(List.of("\"quoted\" \\u000a \r\n\0331 é", Long.MIN_VALUE));
        for (String json : List.of("1.5", "1e400", "99999999999999999999", "[1,null]", "{\"b\":null,\"a\":[0.1]}")) {
            values.add(JsonActions.read(Workloads.named("broadcast").notation(), "broadcast", json));
        }
        for (String name : Workloads.names()) {
            Options options = Arguments.parse("--concurrency 2n --workload " + name, List.of());
            values.addAll(Script.draw(Workloads.named(name), options, 1, 20).cues());
        }

        assertEquals(values, evaluate(java.of(values)));
    }

    @Test
    void faultsOfEveryKind() throws Exception {
        var unseen = EnumSet.complementOf(EnumSet.of(Fault.CONTENTION));
        var entries = new ArrayList<FaultSchedule.Entry>();
        for (Fault fault : unseen) {
            String stage = fault == Fault.SERVICE_TIMEOUT ? "4" : "3c";
            Nodes nodes =
                    NodeSource.read(Path.of("challenges", stage + ".java")).load();
            List<String> options = List.of("--time-limit", "5", "--faults", fault.word());
            Trial trial = Stage.find(stage).orElseThrow().runs().getFirst().with(options);
            entries.addAll(new Simulation(nodes, trial, 1).run().faults().entries());
        }
        entries.forEach(entry -> unseen.remove(entry.fault()));
        var faults = new FaultSchedule(entries).fireTimer(Duration.ofMillis(5), "n0", "every 50 ms");
        String calls = faults.entries().stream().map(new FaultCalls(java)::of).collect(Collectors.joining("\n"));

        assertEquals(EnumSet.noneOf(Fault.class), unseen);
        assertEquals(faults, evaluate(java.type(FaultSchedule.class) + ".EMPTY" + calls));
    }

    @Test
    void contentionIsWrittenAsAPlainDelay() throws Exception {
        Duration delay = Duration.ofMillis(30);
        var fate = new Effect.Fate("n0", "lin-kv", List.of(delay.toNanos()));
        String call = new FaultCalls(java).of(new FaultSchedule.OnMessage(Fault.CONTENTION, Duration.ZERO, 0, fate));

        assertEquals(
                FaultSchedule.EMPTY.delay(Duration.ZERO, "n0", "lin-kv", delay),
                evaluate(java.type(FaultSchedule.class) + ".EMPTY" + call));
    }

    @Test
    void optionsOfEveryStage() {
        List<String> unusual = List.of(("--nemesis partition,kill --faults loss --nemesis-interval 0.29 --latency 0.5"
                        + " --latency-dist uniform --topology tree3 --key-count 3 --max-txn-length 2"
                        + " --max-writes-per-key 5 --availability 0.0001 --concurrency 7")
                .split(" "));
        for (Stage stage : Stage.ALL) {
            for (List<String> words : List.of(List.<String>of(), unusual)) {
                Options options = stage.runs().getLast().with(words).options();

                Options parsed = Arguments.parse(OptionLine.of(options), List.of());

                assertEquals(options, parsed.withWorkload(options.workload()));
            }
        }
    }

    private Object evaluate(String expression) throws SourceProblem, ReflectiveOperationException {
        String text =
                java.imports() + "public class Saved { public static Object value() { return " + expression + "; } }";
        byte[] classFile = Compilation.of(
                        List.of(new NodeSource(Path.of("Saved.java"), text)), System.getProperty("java.class.path"))
                .get("Saved");
        var loader = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, classFile, 0, classFile.length);
            }
        };
        Method value = loader.loadClass("Saved").getMethod("value");
        return value.invoke(null);
    }
}
