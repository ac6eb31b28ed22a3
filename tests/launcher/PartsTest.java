package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** A part is compiled once for all scripts, and nothing above it outlasts a change to it. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class PartsTest {
    private Clone clone;

    @BeforeEach
    void makeClone(@TempDir Path folder) throws IOException {
        clone = new Clone(folder, "my café, too").fetched();
        clone.write("config/parts/Core.java", "//SOURCES ../../shared/node/*.${part.Core:java}");
        clone.write("config/parts/Programs.java", "//SOURCES Core.java ../../shared/cli/*.${part.Programs:java}");
        writeKernel(1);
        clone.write("shared/node/Spare.java", "package node; public class Spare {}");
        clone.write("shared/cli/Verb.java", """
            package cli;
            public class Verb extends node.Spare { public static final int LIMIT = node.Node.LIMIT; }\
            """);
        clone.write("shared/cli/Bench.java", "//SOURCES ../../config/parts/Core.java *.java");
        clone.write("tests/Tests.java", """
            //SOURCES ../config/parts/Programs.java */*.${part.Tests:java}
            class Tests {
                void main() {
                    String jar = node.Node.class.getProtectionDomain().getCodeSource().getLocation().getPath();
                    IO.print(cli.Verb.LIMIT + " from " + jar.replaceAll(".*/", ""));
                }
            }\
            """);
    }

    private void writeKernel(int limit) throws IOException {
        clone.write(
                "shared/node/Node.java",
                "package node; public class Node { public static final int LIMIT = " + limit + "; }");
    }

    /** Runs the launcher, and returns the scripts and parts that it compiled. */
    private List<String> compiledBy(String... arguments) throws Exception {
        Files.writeString(clone.builds, "");
        Clone.Result result = clone.jbang(arguments);
        assertEquals(0, result.code(), result.err());
        return Files.readAllLines(clone.builds);
    }

    /** The compiler copies a constant into each class that uses it, so a stale jar would keep the old value. */
    @Test
    @FullRun
    void thePartsAboveNoticeAChangedConstantAndADeletedClass() throws Exception {
        Clone.Result first = clone.withRealTools().jbang("test");
        assertEquals("1 from Core.part.jar", first.out(), first.err());

        writeKernel(2);
        assertEquals("2 from Core.part.jar", clone.jbang("test").out());

        Files.delete(clone.root.resolve("shared/node/Spare.java"));
        clone.jbang("test").isUnavailable("Verb.java:2: error: cannot find symbol");
    }

    @Test
    @FullRun
    void aStockJBangCompilesThePartsWithTheScript() throws Exception {
        clone.withRealTools().set("JBANG_DIR", clone.home.toString());
        for (int limit = 1; limit <= 2; limit++) {
            writeKernel(limit);
            Clone.Result result = clone.jbang("run", "--quiet", "tests/Tests.java");
            assertEquals(limit + " from Tests.jar", result.out(), result.err());
        }
    }

    @Test
    void anEditRebuildsOnlyWhatIsAboveIt() throws Exception {
        assertEquals(List.of("Core", "Bench"), compiledBy("check"));
        assertEquals(List.of("Programs", "Tests"), compiledBy("test"));

        clone.write("shared/cli/Verb.java", "edited");
        assertEquals(List.of("Bench"), compiledBy("check"));
        assertEquals(List.of("Programs", "Tests"), compiledBy("test"));

        clone.write("tests/cli/VerbTest.java", "added");
        assertEquals(List.of(), compiledBy("check"));
        assertEquals(List.of("Tests"), compiledBy("test"));
    }

    @Test
    void onlyTheFirstBuildOfTheJudgeSaysThatItHappensOnce() throws Exception {
        assertContains(clone.jbang("check").err(), "This happens once");
        writeKernel(2);
        assertEquals(
                "jbang: building config/parts/Core.java\njbang: building shared/cli/Bench.java\n",
                clone.jbang("check").err());
    }

    @Test
    void simultaneousFirstStartsCompileEachPartOnce() throws Exception {
        for (Clone.Running launcher : List.of(clone.start("check"), clone.start("test"), clone.start("test"))) {
            assertEquals(0, launcher.finish("").code());
        }
        assertEquals(
                List.of("Bench", "Core", "Programs", "Tests"),
                Files.readAllLines(clone.builds).stream().sorted().toList());
    }

    @Test
    void aPartThatIsEditedWhileTheScriptCompilesIsNotUsed() throws Exception {
        clone.set("DURING_BUILD", "[ $name = Core ] || echo edited >shared/node/Node.java; echo \"$*\" >asked");
        assertEquals(List.of("Core", "Bench", "Bench"), compiledBy("check"));
        assertFalse(Files.readString(clone.root.resolve("asked")).contains("part.Core"));
    }

    @Test
    void aPartIsUsedOnlyIfItsHeaderNamesTheLibrariesOfItsSources() throws Exception {
        clone.set("DURING_BUILD", "echo \"$*\" >asked");
        clone.write("shared/node/Spare.java", "//DEPS my:library:1");
        assertContains(clone.jbang("check").err(), "config/parts/Core.java: //DEPS my:library:1");
        assertFalse(Files.readString(clone.root.resolve("asked")).contains("part.Core"));

        clone.write("config/parts/Core.java", "//DEPS my:library:1\n//SOURCES ../../shared/node/*.${part.Core:java}");
        compiledBy("check");
        assertContains(Files.readString(clone.root.resolve("asked")), "part.Core");
    }

    @Test
    void aKilledBuildKeepsTheFinishedParts() throws Exception {
        clone.set("DURING_BUILD", "[ $name = Core ] || { kill -9 $PPID; exit; }");
        assertEquals(137, clone.jbang("test").code());
        clone.set("DURING_BUILD", null);
        assertEquals(List.of("Programs", "Tests"), compiledBy("test"));
    }

    @Test
    void aFullDiskStopsAtThePartAndLeavesNothing() throws Exception {
        clone.set("DURING_BUILD", "echo 'No space left on device'; exit 1");
        clone.jbang("check").isUnavailable("no space is left on the disk");
        assertEquals(1, clone.builds());
        assertEquals(List.of(), Clone.names(clone.root.resolve("build/launch")));
    }

    @Test
    void aBuildOfAllTestsServesOneClassButNotTheReverse() throws Exception {
        compiledBy("test", "OneTest");
        assertEquals(List.of(), compiledBy("test", "cli.OneTest.someMethod"));
        assertEquals(List.of("Tests"), compiledBy("test"));
        assertEquals(List.of(), compiledBy("test", "OtherTest"));
    }

    @Test
    void anArchitectureTestGetsAllTestsToInspect() throws Exception {
        clone.write("tests/architecture/RuleTest.java", "class RuleTest {}");
        compiledBy("test", "RuleTest");
        assertEquals(List.of(), compiledBy("test"));
    }

    @Test
    @FullRun
    void aTestThatIsRunByNameCompilesOnlyWithItsHelpers() throws Exception {
        clone.write("tests/cli/OneTest.java", "package cli; class OneTest extends Helper {}");
        clone.write("tests/cli/Helper.java", "package cli; class Helper {}");
        clone.write("tests/cli/OtherTest.java", "package cli; class OtherTest extends Missing {}");
        Clone.Result result = clone.withRealTools().jbang("test", "OneTest");
        assertEquals(0, result.code(), result.err());
        clone.jbang("test", "OtherTest").isUnavailable("OtherTest.java:1: error");
    }
}
