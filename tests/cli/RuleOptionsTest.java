package cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An option changes only the rule that it names. */
class RuleOptionsTest {
    private static final String SHORT_RUN = " --time-limit 3 --nemesis-interval 1 --rate 100 --seed 1 --no-story";

    /** Only the first read of a key in a transaction finds its value. */
    private static final String UNREPEATABLE_READS = """
        import java.util.*;

        final class Unrepeatable extends node.Node {
            record Txn(List<List<Object>> txn) implements node.Request<TxnOk> {}
            record TxnOk(List<List<Object>> txn) {}

            final Map<Object, Object> store = new HashMap<>();

            Unrepeatable() {
                on(Txn.class, request -> {
                    var written = new HashSet<Object>();
                    var read = new HashSet<Object>();
                    for (List<Object> step : request.txn()) {
                        Object key = step.get(1);
                        if (step.get(0).equals("w")) {
                            written.add(key);
                            store.put(key, step.get(2));
                        } else if (read.add(key) || written.contains(key)) {
                            step.set(2, store.get(key));
                        }
                    }
                    return new TxnOk(request.txn());
                });
            }
        }
        """;

    @ParameterizedTest
    @ValueSource(strings = {"--consistency-models read-committed", "--availability 0.999"})
    void replicasThatDivergeStillFail(String option) {
        Check.line("check 6b tests/gallery/nodes/6c-last-to-arrive.java " + option + SHORT_RUN)
                .failsWith("diverged");
    }

    @Test
    void aStrongerModelOverridesWhatTheTaskAllows(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("6a-unrepeatable.java"), UNREPEATABLE_READS);

        Check.line("check" + SHORT_RUN, file).passesWith("non-repeatable-read, which the task allows");
        Check.line("check --consistency-models serializable" + SHORT_RUN, file).failsWith("non-repeatable-read (");
    }
}
