package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** The launcher with the JBang and the JDK that run these tests, on a script that needs nothing from anywhere. */
@DisabledOnOs(OS.WINDOWS)
@FullRun
class RealJBangTest {
    private static final String STAGE = """
        //JAVA 25+
        //SOURCES ../shared/node/*.java
        //MAIN Stage
        //RUNTIME_OPTIONS -Dsaid=aloud

        class Stage {
            void main(String[] arguments) {
                IO.println(node.Node.NAME + " " + System.getProperty("said") + " " + String.join("|", arguments));
                System.exit(3);
            }
        }
        """;

    @TempDir
    Path folder;

    private Clone clone;

    @BeforeEach
    void makeClone() throws Exception {
        clone = new Clone(folder, "real ünd 'odd'").withRealTools();
        clone.write("shared/node/Node.java", "package node;\npublic class Node { public static int NAME = 7; }");
        clone.write("challenges/5c.java", STAGE);
    }

    @Test
    void aStageIsBuiltAndRunAndThenOnlyRun() throws Exception {
        var first = clone.jbang("5c", "a b", "", "é");
        assertEquals("7 aloud a b||é\n", first.out(), first.err());
        assertEquals(3, first.code());
        assertEquals("", first.complaint());
        assertTrue(first.err().endsWith("jbang: building challenges/5c.java\n"), first.err());
        var second = clone.set("LANG", "C").jbang("5c", "@x");
        assertEquals("7 aloud @x\n", second.out());
        assertEquals("", second.err());
    }

    /** Whoever names the kernel need not name what the kernel needs. */
    @Test
    @FullRun
    void aNodeNeedsTheKernelOnly() throws Exception {
        try (var files = Files.list(Path.of("shared/node"))) {
            for (var file : files.toList()) clone.write("shared/node/" + file.getFileName(), Files.readString(file));
        }
        clone.write("challenges/5c.java", """
            //SOURCES ../shared/node/*.java
            final class Silent extends node.Node { void main() { serve(); } }
            """);
        var result = clone.start("5c").finish("""
            {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
            """);
        assertEquals(
                "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}\n",
                result.out(),
                result.err());
    }

    @Test
    void aSourceThatDoesNotCompileIsShownOnceWithItsLine() throws Exception {
        clone.write("shared/node/Node.java", "package node;\n\npublic class Node { public static int NAME = \"\"; }");
        var result = clone.jbang("5c");
        var lines = result.complaint().lines().toList();
        assertTrue(
                lines.getFirst().startsWith(clone.root + "/shared/node/Node.java:3: error: incompatible types"),
                result.err());
        assertEquals(
                1, lines.stream().filter(line -> line.contains("Node.java:3")).count());
        assertTrue(lines.stream().noneMatch(line -> line.contains("jbang]") || line.contains("\tat ")), result.err());
        assertEquals(69, result.code());
        assertTrue(Files.notExists(clone.root.resolve("build/launch/args")));
    }
}
