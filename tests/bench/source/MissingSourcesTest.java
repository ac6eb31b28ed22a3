package bench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingSourcesTest {
    @TempDir
    private Path folder;

    private Map<String, byte[]> compile(String text) throws SourceProblem {
        return Compilation.of(new NodeSource(folder.resolve("Stage1.java"), text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Outbox.java      | class Outbox {}                      | class A { Outbox a = new Outbox(); }
        Outbox.java      | class Outbox { static int size; }    | class A { int size = Outbox.size; }
        Outbox.java      | class Outbox { record Entry() {} }   | class A { Outbox.Entry entry; }
        Messages.java    | record Gossip() {}                   | class A { Gossip gossip; }
        util/Outbox.java | package util; public class Outbox {} | import util.Outbox; class A { Outbox a; }
        """)
    void advisedLineMakesTheNodeCompile(String file, String helper, String node) throws IOException, SourceProblem {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), helper);

        String message = assertThrows(SourceProblem.class, () -> compile(node)).getMessage();

        List<String> advised =
                message.lines().filter(line -> line.startsWith("//SOURCES")).toList();
        assertEquals(List.of("//SOURCES " + file), advised, message);
        assertTrue(compile(advised.getFirst() + "\n" + node).containsKey("A"));
    }

    @Test
    void aReformattedDirectiveIsNamed() {
        String node = "// SOURCES ../given/Base.java\nclass A extends Base {}";

        String message = assertThrows(SourceProblem.class, () -> compile(node)).getMessage();

        assertTrue(message.contains("\"// SOURCES ../given/Base.java\" is a plain comment"), message);
    }

    @Test
    void typoGetsNoAdvice() throws IOException {
        Files.writeString(folder.resolve("Outbox.java"), "class Outbox {}");
        String node = "//SOURCES Outbox.java\nclass A { Outbx a; int size = Outbox.size; }";

        String message = assertThrows(SourceProblem.class, () -> compile(node)).getMessage();

        assertFalse(message.contains("//SOURCES"), message);
    }
}
