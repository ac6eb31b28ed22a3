package bench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import testing.CommandResult;
import text.Utf8;

/** The judge and the launcher find the same sources in a header. */
class ScriptHeaderTest {
    private static final List<String> FILES = List.of("A.java", "B.java", "C.java", "my café, too.java", "it's.java");

    @TempDir
    Path folder;

    static List<Arguments> headers() {
        return List.of(
                arguments("//SOURCES A.java, B.java;C.java", List.of("A.java", "B.java", "C.java")),
                arguments("//SOURCES A.java // it's not B.java", List.of("A.java")),
                arguments("//SOURCES\tA.java\tB.java\t//\tC.java", List.of("A.java", "B.java")),
                arguments("//SOURCES \"my café, too.java\" 'A.java'\r\n", List.of("my café, too.java", "A.java")),
                arguments("//SOURCES it's.java A.java", List.of("it's.java", "A.java")),
                arguments("//SOURCES \"A.java", List.of("A.java")),
                arguments("\uFEFF//SOURCES A.java\r\nclass N {}\r\n//SOURCES B.java \r\n", List.of("A.java", "B.java")),
                arguments("// SOURCES A.java\n //SOURCES B.java\n//SOURCES_TOO C.java", List.of()),
                arguments("//SOURCES\nA.java\n//SOURCES \n//SOURCES // B.java", List.of()));
    }

    @ParameterizedTest
    @MethodSource("headers")
    void theJudgeFindsTheSources(String header, List<String> sources) throws Exception {
        List<NodeSource> found = NodeSource.read(write(header)).companions();
        assertEquals(sources, found.stream().map(NodeSource::fileName).toList());
    }

    @ParameterizedTest
    @MethodSource("headers")
    @DisabledOnOs(OS.WINDOWS)
    void theLauncherAgrees(String header) throws IOException {
        String script = ". .jbang/sources.sh; read_script \"$0\"; checksum_sources | sed -e 1d -e 's|.*/||'";
        Path file = write(header);
        CommandResult found = CommandResult.of(List.of("sh", "-c", script, file.toString()));
        assertEquals(
                new ScriptHeader(Utf8.read(file)).sources(),
                found.output().lines().toList());
    }

    private Path write(String header) throws IOException {
        for (String file : FILES) {
            Files.createFile(folder.resolve(file));
        }
        return Files.writeString(folder.resolve("Node.java"), header);
    }

    @Test
    void otherDirectivesHaveCommentsToo() {
        var header = new ScriptHeader("//MAIN Mine // the node\n//RUNTIME_OPTIONS -Da=1,2 '-Db=x y' // -Dc\n");
        assertEquals(List.of("Mine"), header.values("MAIN"));
        assertEquals(List.of("-Da=1,2", "-Db=x y"), header.runtimeOptions());
    }

    @Test
    void replacingWordsKeepsTheRestOfTheFile() {
        var header = new ScriptHeader("//SOURCES A.java,'b c.java' // A.java\r\n//MAIN A\r\n");
        assertEquals(
                "//SOURCES ../A.java,\"../b c.java\" // A.java\r\n//MAIN A\r\n",
                header.replaceWords("SOURCES", path -> "../" + path));
    }
}
