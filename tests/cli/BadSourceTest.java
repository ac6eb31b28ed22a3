package cli;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that cannot be judged is told with its own line, before anything runs. */
final class BadSourceTest {
    private static final String NODE = "import node.Node; final class %s extends Node { void main() { serve(); } }\n";

    @TempDir
    private Path folder;

    private Check check(String text) throws IOException {
        return Check.shortly(Check.source(folder, "1-mine.java", text).toString());
    }

    /** Checks a node class whose body begins in line 3. */
    private Check checkMember(String member) throws IOException {
        return check("import node.Node;\nfinal class A extends Node {\n" + member + "\n}\n");
    }

    @Test
    void answersWithTheWrongRecord() throws IOException {
        var file = Check.echoNode(folder, "return m;");
        var line = Check.HANDLER_LINE - 1; // the compiler names the beginning of the statement
        Check.shortly(file.toString()).hasNoNodeWith(file + ":" + line + ": ", "end it with `return new EchoOk(...);`");
    }

    /** What was compiled before says nothing of what is there now. */
    @Test
    void compiledBeforeOneOfItsSourcesChanged() throws IOException, SourceProblem {
        var file = Check.source(folder, "1-mine.java", "//SOURCES Other.java\n" + NODE.formatted("A"));
        Check.source(folder, "Other.java", "final class Other {}\n");
        NodeSource.read(file).load();
        Check.source(folder, "Other.java", "final class Other {\n");
        Check.shortly(file.toString()).hasNoNodeWith("Other.java:1: ", "reached end of file");
    }

    @Test
    void namesAHandlerAfterAMethodOfNode() throws IOException {
        checkMember("""
            record Read() implements node.Request<ReadOk> {}
            record ReadOk() {}
            A() { on(Read.class, this::read); }
            ReadOk read(Read request) { return new ReadOk(); }
            """).hasNoNodeWith("reference to on is ambiguous", "Rename your method, or use a lambda");
    }

    @Test
    void aHundredErrorsAreNotAllTold() throws IOException {
        check("class A { " + "int x = y; ".repeat(100) + "}").hasNoNodeWith("more");
    }

    @Test
    void hasNoSingleNodeToRun() throws IOException {
        check("").hasNoNodeWith("1-mine.java has no node");
        check("final class A {}").hasNoNodeWith("1-mine.java has no node", "node.Node");
        check("import node.Node;\nfinal class A extends Node {\n")
                .hasNoNodeWith("1-mine.java:2: ", "reached end of file");
        check("//MAIN B\n" + NODE.formatted("A")).hasNoNodeWith("//MAIN B", "its nodes are: A");
        check(NODE.formatted("A") + "final class B extends Node {}").hasNoNodeWith("A, B", "//MAIN");
        checkMember("A(int n) {}").hasNoNodeWith("A needs a constructor without parameters");
    }

    @Test
    void needsALibrary() throws IOException {
        check("//DEPS com.google.guava:guava:33.0.0-jre\n" + NODE.formatted("A"))
                .hasNoNodeWith("guava", "--bin PROGRAM");
    }

    @Test
    void isNoText() throws IOException {
        var file = Files.write(folder.resolve("1-mine.java"), "// caf\u00e9".getBytes(StandardCharsets.ISO_8859_1));
        Check.shortly(file.toString()).hasNoNodeWith("UTF-8");
    }

    /** JBang follows what they name too, and from where they are. */
    @Test
    void namesASourceThatNamesOthers() throws IOException, SourceProblem {
        var parts = Files.createDirectory(folder.resolve("parts"));
        Check.source(parts, "One.java", "//SOURCES Two.java\nfinal class One { Two two; }\n");
        Check.source(parts, "Two.java", "//SOURCES One.java\nfinal class Two { One one; }\n");
        var text = "//SOURCES parts/One.java\n" + NODE.formatted("A");
        NodeSource.read(Check.source(folder, "1-mine.java", text)).load();
        Check.source(parts, "Two.java", "//DEPS com.google.guava:guava:33.0.0-jre\nfinal class Two {}\n");
        check(text).hasNoNodeWith("Two.java needs com.google.guava:guava:33.0.0-jre", "--bin PROGRAM");
    }

    @Test
    void needsAFileThatIsNotThere() throws IOException {
        check("//SOURCES Helper.java\n" + NODE.formatted("A"))
                .hasNoNodeWith(
                        "1-mine.java:1: //SOURCES Helper.java: there is no file " + folder.resolve("Helper.java"));
    }

    /** In a process, what it prints would be the first line, and not a message. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        throw new IllegalStateException("oops"); | the node's constructor throws                         | oops
        System.out.println(1);                   | the node prints to stdout while it is constructed     | log()
        System.exit(3);                          | the node's constructor exited the process with code 3 | code 3
        """)
    void misbehavesInItsConstructor(String statement, String problem, String detail) throws IOException {
        checkMember("A() {\n" + statement + "\n}").hasNoNodeWith("1-mine.java:4: " + problem, detail);
    }

    @Test
    void namesTheOtherFileInWhichItsConstructorThrows() throws IOException {
        Check.source(folder, "Helper.java", "final class Helper {\nHelper() { throw new Error(); }\n}\n");
        check("//SOURCES Helper.java\nfinal class A extends node.Node { Helper helper = new Helper(); }\n")
                .hasNoNodeWith("1-mine.java: Helper.java:2: the node's constructor throws");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s\nint next = START;", "static class Nested { %s }"})
    void throwsWhenItsClassIsLoaded(String member) throws IOException {
        checkMember(member.formatted("static final int START = Integer.parseInt(\"x\");"))
                .hasNoNodeWith("1-mine.java:3: the node's static initialiser throws", "NumberFormatException");
    }

    @Test
    void throwsWhatThrowsAgain() throws IOException {
        check("""
            final class A extends node.Node {
                static final class Mute extends RuntimeException { public String getMessage() { throw new Mute(); } }
                A() { throw new Mute(); }
            }
            """).hasNoNodeWith("1-mine.java:3: the node's constructor throws A$Mute");
    }

    @Test
    @Tag("long")
    void doesNotComeToAnEndWhenItIsMade() throws IOException {
        checkMember("int n;\nA() {\nwhile (n == 0) n += 0;\n}")
                .hasNoNodeWith("1-mine.java:5: the node's constructor does not return");
    }

    @Test
    void doesNotSayItsStage() throws IOException {
        var file = Check.source(folder, "mine.java", NODE.formatted("A"));
        Check.shortly(file.toString()).isRefusedWith("cannot tell which stage", "--workload");
    }

    @Test
    void isAFolder() {
        Check.shortly(folder.toString()).isRefusedWith("is a folder; name a .java file");
    }

    @Test
    void isToldBeforeTheOthersRun() throws IOException {
        var file = Check.source(folder, "2-mine.java", "class");
        Check.shortly("1", file.toString()).hasNoNodeWith("2-mine.java:1: ");
    }
}
