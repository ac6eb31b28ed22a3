package cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under elle-cli's names, {@code judge} checks the model and nothing else. */
final class JepsenModelsTest {
    @TempDir
    private Path folder;

    /** @param events separated by semicolons, each as {@code PROCESS TYPE F VALUE} */
    private Path history(String events) throws IOException {
        var text = new StringBuilder();
        for (var event : events.split("; ")) {
            var words = event.split(" ", 4);
            text.append(
                    "{:process %s, :type :%s, :f :%s, :value %s}\n".formatted(words[0], words[1], words[2], words[3]));
        }
        return Files.writeString(folder.resolve("history.edn"), text);
    }

    @Test
    void aRegisterWithoutASuccessfulCasIsLinearizable() throws IOException {
        var file = history("0 invoke write 1; 0 ok write 1; 0 invoke cas [2 3]; 0 fail cas [2 3];"
                + " 0 invoke read nil; 0 ok read 1");
        Check.judge("cas-register", file).passes();
        Check.judge("lin-kv", file).failsWith("no cas succeeded");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        counter | 0 invoke add 2; 1 invoke read nil; 0 ok add 2; 1 ok read 0   | 0 | pass
        counter | 1 invoke read nil; 0 invoke add 2; 1 ok read 2; 0 info add 2 | 0 | pass
        counter | 0 invoke add 2; 0 ok add 2; 1 invoke read nil; 1 ok read 1   | 1 | stale (1)
        counter | 0 invoke add 2; 1 invoke read nil; 1 ok read 2; 0 fail add 2 | 1 | impossible read (1)
        counter | 0 invoke add 2; 0 ok add 2                                   | 0 | weak evidence
        set     | 0 invoke add 2; 0 ok add 2; 1 invoke read nil; 1 ok read #{2} | 0 | pass
        set     | 0 invoke add 2; 0 info add 2; 1 invoke read nil; 1 ok read [] | 0 | pass
        set     | 0 invoke add 2; 0 ok add 2; 1 invoke read nil; 1 ok read []  | 1 | lost (1): value 2
        set     | 1 invoke read nil; 1 ok read [3]                             | 1 | phantom (1)
        set     | 0 invoke add 2; 0 ok add 2                                   | 2 | never read
        set     | 1 invoke read nil; 0 invoke add 2; 0 ok add 2; 1 ok read []  | 2 | began before
        rw-register | 0 invoke txn [[:w 1 1]]; 0 ok txn [[:w 1 1]]             | 0 | weak evidence
        """)
    void aModelGivesItsVerdict(String model, String events, int exit, String text) throws IOException {
        Check.judge(model, history(events)).exitsWith(exit, text);
    }

    @Test
    void whatIsOutsideAModelIsRefused() throws IOException {
        var file = history("0 invoke add -1; 0 ok add -1");
        Check.judge("counter", file).isRefusedForItsInputWith("line 1: ", "pn-counter");
        Check.judge("counter", file, "--availability", "total").isRefusedWith("--availability", "g-counter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cas-register | write | 9               | read nil         | read 9
        cas-register | write | [1 9]           | read [1 nil]     | read [1 9]
        counter      | add   | 9               | read nil         | read 9
        list-append  | txn   | [[:append 1 9]] | txn [[:r 1 nil]] | txn [[:r 1 [9]]]
        """)
    void theInvocationSaysWhatAnInfoOrAFailAttempted(String model, String f, String value, String read, String result)
            throws IOException {
        String events = "0 invoke %s %s; 0 %s %s %s; 1 invoke %s; 1 ok %s";
        for (String junk : List.of(":timed-out", "nil", "4", "{:cause \"reset\"}")) {
            Check.judge(model, history(events.formatted(f, value, "info", f, junk, read, result)))
                    .passes();
            Check.judge(model, history(events.formatted(f, value, "fail", f, junk, read, result)))
                    .failsWith("fail");
        }
    }

    @Test
    void anInfoMustStillNameTheOperationThatWasInvoked() throws IOException {
        Check.judge("cas-register", history("0 invoke write 1; 0 info read nil"))
                .isRefusedForItsInputWith("line 2: ", "a different operation");
    }

    @Test
    void withoutProcessesAnInfoMustFitOnlyOneInvocation() throws IOException {
        Check.judge(
                        "cas-register",
                        history("nil invoke write 1; nil invoke read nil; nil info write :lost; nil ok read 1"))
                .passes();
        Check.judge("cas-register", history("nil invoke write 1; nil invoke write 2; nil info write :lost"))
                .isRefusedForItsInputWith("line 3: ", "add :process");
    }
}
