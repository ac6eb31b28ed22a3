package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.checker.counter.CounterChecker;
import bench.edn.CounterNotation;
import bench.edn.HistoryReader;
import bench.edn.Notation;
import bench.edn.RegisterNotation;
import bench.history.History;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors as Maelstrom 0.2.4 records them mean what ours do. */
final class MaelstromErrorsTest {
    /** What Jepsen notes of an exception, but for where it was thrown. */
    private static final String THROWN = """
        :exception {:via [{:type clojure.lang.ExceptionInfo}], :cause "throw+: {:type :rpc-error, :code %1$d, ...}", \
        :data {:type :rpc-error, :code %1$d, :name :%2$s, :definite? %3$s, \
        :body {:type "error", :code %1$d, :text "not now", :in_reply_to 5}}}, \
        :error "indeterminate: throw+: {:type :rpc-error, :code %1$d, ...}"\
        """;

    private static <A> History<A> read(Notation<A> notation, String lines) throws IOException {
        var file = new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8));
        return HistoryReader.read(file, notation).history();
    }

    /** A counter's client expects no error: Jepsen notes that it crashed, and why. */
    @ParameterizedTest
    @CsvSource({
        "11, temporarily-unavailable, true, error 11: not now, aborted add",
        "13, crash, false, error 13: not now, ''",
        "1000, unknown, false, unknown: not now, ''"
    })
    void anAddThatWasRefusedAndIsCounted(int code, String name, boolean isDefinite, String error, String warnings)
            throws IOException {
        var history = read(new CounterNotation(), """
            {:index 0, :time 0, :type :invoke, :process 0, :f :add, :value 1}
            {:index 1, :time 1, :type :ok, :process 0, :f :add, :value 1}
            {:index 2, :time 2, :type :invoke, :process 0, :f :add, :value 2}
            {:index 3, :time 3, :type :info, :process 0, :f :add, :value 2, %s}
            {:index 4, :time 4, :type :invoke, :process 1, :f :read, :value nil, :final? true}
            {:index 5, :time 5, :type :ok, :process 1, :f :read, :value 3, :final? true}
            """.formatted(THROWN.formatted(code, name, isDefinite)));
        assertEquals(error, history.ops().get(3).error());
        var found = new CounterChecker().check(history).anomalies();
        assertEquals(
                warnings, String.join(" ", found.stream().map(Anomaly::type).toList()));
    }

    /** Other clients note the error's name and text, and that nothing came at all. */
    @Test
    void operationsThatFailed() throws IOException {
        var history = read(new RegisterNotation(), """
            {:index 0, :time 0, :type :invoke, :process 0, :f :cas, :value [1 [2 3]]}
            {:index 1, :time 1, :type :fail, :process 0, :f :cas, :value [1 [2 3]], \
            :error [:precondition-failed "current value 1 is not 2"]}
            {:index 2, :time 2, :type :invoke, :process 0, :f :write, :value [1 2]}
            {:index 3, :time 3, :type :info, :process 0, :f :write, :value [1 2], :error :net-timeout}
            """);
        assertEquals(
                List.of("error 22: current value 1 is not 2", "net-timeout"),
                List.of(history.ops().get(1).error(), history.ops().get(3).error()));
    }
}
