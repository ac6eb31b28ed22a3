package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;

/** Any Java file uses the launcher's build cache, and is rebuilt exactly when one of its sources changes. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class JavaFileTest extends WithClone {

    /** Builds a file, and returns the number of times that anything has been compiled. */
    private long compilationsAfterBuilding(String file) throws Exception {
        var result = clone.jbang("build", file);
        assertEquals(0, result.code(), result.err());
        assertEquals("", result.out());
        return clone.builds();
    }

    @Test
    void everyWayOfStartingAFileSharesOneBuild() throws Exception {
        assertEquals(1, compilationsAfterBuilding("challenges/5c.java"));
        var expected = new Clone.Result(0, "stage 5c\nthe bench\nthe node\n<a b>\n<--debug>\n", "");
        assertEquals(expected, clone.jbang("5c", "a b", "--debug"));
        assertEquals(expected, clone.jbang("run", "5c", "a b", "--debug"));
        assertEquals(expected, clone.jbang("challenges/5c.java", "a b", "--debug"));
        assertEquals(expected, clone.jbang("run", "tests/../challenges/5c.java", "a b", "--debug"));
        assertEquals(expected, clone.jbang("run", clone.root + "/challenges/5c.java", "a b", "--debug"));
        assertEquals(1, clone.builds());
    }

    @Test
    void aFileThatIsNotInTheWorkingFolderIsFoundInTheWorkspaceOrTheCourse() throws Exception {
        assertTrue(runFromElsewhere("challenges/5c.java").startsWith("stage 5c\n"));

        clone.write("workshop/src/Stage1.java", "my echo");
        clone.set("GOSSIP_GLOMERS_WORKSPACE", clone.root + "/workshop");
        assertTrue(runFromElsewhere("src/Stage1.java").startsWith("my echo\n"));

        clone.write("tests/challenges/5c.java", "the nearest");
        assertTrue(runFromElsewhere("challenges/5c.java").startsWith("the nearest\n"));
    }

    private String runFromElsewhere(String file) throws Exception {
        return clone.start(clone.root.resolve("tests"), clone.root.resolve("jbang"), "run", file)
                .finish("")
                .out();
    }

    @Test
    void aNewerJdkMaySetFinalFields() throws Exception {
        clone.set("JAVA_HOME", FakeJdk.in(clone.home.resolve("newer"), "26.0.1").toString());
        compilationsAfterBuilding("challenges/5c.java");
        var launch = clone.root.resolve("build/launch");
        var arguments = launch.resolve(Clone.names(launch).getFirst()).resolve("args");
        assertTrue(Files.readAllLines(arguments).contains("--enable-final-field-mutation=ALL-UNNAMED"));
    }

    @Test
    void filesWithTheSameNameDoNotEvictEachOther() throws Exception {
        for (int round = 0; round < 2; round++) {
            for (int copy = 0; copy < 5; copy++) {
                clone.write("try" + copy + "/5c.java", "copy " + copy);
                assertTrue(clone.jbang("try" + copy + "/5c.java").out().startsWith("copy " + copy + "\n"));
            }
        }
        assertEquals(5, clone.builds());
    }

    @ParameterizedTest
    @FullRun
    @CsvSource(delimiter = '|', textBlock = """
        //SOURCES Part.java                   | Part.java
        //SOURCES A.java, B.java;Part.java    | Part.java
        //SOURCES ../lib/*.java               | ../lib/Part.java
        //SOURCES lib/**/*.java               | lib/a/b/Part.java
        //SOURCES **.java                     | lib/a/Part.java
        //SOURCES */**.java                   | lib/a/Part.java
        //SOURCES l**.java                    | lib/a/Part.java
        //SOURCES */Part.java                 | .lib/Part.java
        //SOURCES "lib/*.{java,jsh}"          | lib/Part.java
        //FILES *.env                         | .test.env
        //FILES settings                      | settings/.env
        //FILES config.txt=settings/test.txt  | settings/test.txt
        //FILES settings                      | settings/a/test.txt
        //DEPS group:artifact:1 lib/Lib.java  | lib/Lib.java
        """)
    void onlyAnEditToASourceCausesABuild(String directive, String source) throws Exception {
        var outside = "../my [own] nodes/src/";
        var node = clone.write(outside + "Mine.java", directive + "\r").toString();
        clone.write(outside + source, "before");
        assertEquals(1, compilationsAfterBuilding(node));
        clone.write(outside + "notes.txt", "unrelated");
        clone.write(outside + "../Unrelated.java", "unrelated");
        assertEquals(1, compilationsAfterBuilding(node));
        clone.write(outside + source, "after");
        assertEquals(2, compilationsAfterBuilding(node));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JBANG_JAVA_OPTIONS", "JBANG_COMPILE_OPTIONS", "JBANG_APP_JAVA_OPTIONS"})
    void aBuildServesOnlyTheOptionsThatItWasMadeWith(String variable) throws Exception {
        assertEquals(1, compilationsAfterBuilding("challenges/5c.java"));
        clone.set(variable, "-Dgreeting=first");
        assertEquals(2, compilationsAfterBuilding("challenges/5c.java"));
        assertEquals(2, compilationsAfterBuilding("challenges/5c.java"));
        clone.set(variable, "-Dgreeting=second");
        assertEquals(3, compilationsAfterBuilding("challenges/5c.java"));
    }

    @Test
    void anOptionThatJBangMayHaveIgnoredIsTriedUnderItsOtherName() throws Exception {
        clone.set("JBANG_JAVA_OPTIONS", "-Dgreeting=first");
        assertEquals(1, compilationsAfterBuilding("challenges/5c.java"));
        clone.set("JBANG_JAVA_OPTIONS", null);
        clone.set("JBANG_APP_JAVA_OPTIONS", "-Dgreeting=first");
        assertEquals(2, compilationsAfterBuilding("challenges/5c.java"));
    }

    @Test
    void aBuildUsesTheProxyButDoesNotKeepIt() throws Exception {
        clone.set("https_proxy", "http://proxy.example:3128");
        clone.set("DURING_BUILD", "echo \"${JBANG_JAVA_OPTIONS:-none} $JAVA_TOOL_OPTIONS\" >\"$HOME/options\"");
        compilationsAfterBuilding("challenges/5c.java");
        var options = Files.readString(clone.home.resolve("options"));
        assertTrue(options.startsWith("none ") && options.contains("proxyHost=proxy.example"), options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"//DEPS a:b:1-SNAPSHOT", "//DEPS a:b:[1,2)", "//SOURCES ${lib}/*.java"})
    void anInputThatCanChangeUnseenGoesToJBangEvenFromAHelper(String directive) throws Exception {
        clone.write("mine/Mine.java", "//SOURCES Helper.java");
        clone.write("mine/Helper.java", directive);
        assertTrue(clone.jbang("run", "mine/Mine.java").out().startsWith("JBang was asked\n"));
    }

    @Test
    void sourcesOfSourcesAreFollowedEvenInACycle() throws Exception {
        clone.write("a/A.java", "//SOURCES ../b/B.java");
        clone.write("b/B.java", "//SOURCES ../a/A.java C.java");
        clone.write("b/C.java", "before");
        assertEquals(1, compilationsAfterBuilding("a/A.java"));
        clone.write("b/C.java", "after");
        assertEquals(2, compilationsAfterBuilding("a/A.java"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"//JAVA 21", "//JAVA 99+", "//MODULE mine", "//JAVAAGENT", "//SOURCES ${lib}/*.java"})
    void aFileThatTheCacheCannotRunGoesToJBang(String directive) throws Exception {
        clone.write("mine/Mine.java", directive);
        assertTrue(clone.jbang("run", "mine/Mine.java").out().startsWith("JBang was asked\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"build --fresh challenges/5c.java", "run Missing.java", "run", "build"})
    void optionsAndMissingFilesGoToJBang(String commandLine) throws Exception {
        assertTrue(clone.jbang(commandLine.split(" ")).out().startsWith("JBang was asked\n"));
    }

    @ParameterizedTest
    @CsvSource({"5c.jar, truncate", "5c.jar, delete", "args, truncate", "args, delete", "manifest, delete"})
    @FullRun
    void aDamagedBuildIsReplaced(String name, String damage) throws Exception {
        var expected = clone.jbang("5c").out();
        var launch = clone.root.resolve("build/launch");
        var file = launch.resolve(Clone.names(launch).getFirst()).resolve(name);
        if (damage.equals("delete")) {
            Files.delete(file);
        } else {
            Files.writeString(file, Files.readString(file).substring(0, 5));
        }
        var message = "jbang: building challenges/5c.java again, because its cached build is damaged\n";
        assertEquals(new Clone.Result(0, expected, message), clone.jbang("5c"));
        assertEquals(new Clone.Result(0, expected, ""), clone.jbang("5c"));
    }

    @Test
    void theFirstStartOfANodeSaysHowToBuildItBeforehand() throws Exception {
        var node = clone.write("mine/Mine.java", "//SOURCES ../shared/node/*.java");
        var advice = "\"" + clone.root + "/jbang\" build \"" + node + "\"\n";
        var first = clone.jbang("mine/Mine.java");
        assertTrue(first.err().contains(advice), first.err());
        clone.write("shared/node/Node.java", "edited");
        assertEquals(
                "jbang: building mine/Mine.java\n",
                clone.jbang("mine/Mine.java").err());
    }
}
