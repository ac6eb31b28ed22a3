package bench.checker.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.checker.linearizable.KvStore.Append;
import bench.checker.linearizable.KvStore.AppendOk;
import bench.checker.linearizable.KvStore.Command;
import bench.checker.linearizable.KvStore.Get;
import bench.checker.linearizable.KvStore.GetOk;
import bench.checker.linearizable.KvStore.Put;
import bench.checker.linearizable.KvStore.PutOk;
import java.util.List;
import java.util.function.IntFunction;
import junit.RecordedHistory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import testing.Jvm;

@Tag("long")
final class SmallHeapTest {
    private record WithoutHints() implements StateMachine<String, Command> {
        @Override
        public String initial() {
            return "";
        }

        @Override
        public Step<String> step(String value, Command request) {
            return new KvStore().step(value, request);
        }
    }

    @Test
    void sequentialHistoriesPassAndAHopelessOneIsUndecided() throws Exception {
        List<String> options = List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
        Process child = new ProcessBuilder(Jvm.command(options, SmallHeapTest.class)).start();
        List<String> verdicts = child.inputReader().lines().toList();
        assertEquals(0, child.waitFor());
        assertEquals(List.of("LINEARIZABLE", "LINEARIZABLE", "UNDECIDED"), verdicts);
    }

    static void main() {
        printVerdict(sequential(200_000, index -> new Put("k", "v" + index), new PutOk()));
        printVerdict(sequential(4_000, _ -> new Append("k", "x".repeat(100)), new AppendOk()));

        var hopeless = sequential(1, _ -> new Get("k"), new GetOk("never written"));
        for (int i = 0; i < 20; i++) {
            hopeless.addUnknown("b", new Append("k", "%10000d".formatted(i)), 0);
        }
        printVerdict(hopeless);
    }

    private static RecordedHistory<Command> sequential(int length, IntFunction<Command> requests, Object reply) {
        var history = new RecordedHistory<Command>();
        for (int i = 0; i < length; i++) {
            history.add("a", requests.apply(i), reply, 2 * i, 2 * i + 1);
        }
        return history;
    }

    private static void printVerdict(RecordedHistory<Command> history) {
        System.out.println(new MachineChecker<>(new WithoutHints()).verdict(history.history()));
    }
}
