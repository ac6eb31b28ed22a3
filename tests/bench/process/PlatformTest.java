package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user must type on each system. */
class PlatformTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        src\\Stage3c.java | 'src\\Stage3c.java' | src\\Stage3c.java
        --seed=7          | --seed=7            | --seed=7
        -w                | -w                  | -w
        crash,loss        | crash,loss          | "crash,loss"
        -Da.b             | -Da.b               | "-Da.b"
        Ann's [2027]      | 'Ann'\\''s [2027]'  | "Ann's [2027]"
        my folder\\       | 'my folder\\'       | "my folder\\\\"
        ``                | ''                  | ""
        """)
    void anArgumentIsQuotedForTheShell(String word, String inSh, String onWindows) {
        assertEquals(inSh, Platform.LINUX.quoted(word));
        assertEquals(onWindows, Platform.WINDOWS.quoted(word));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        MAC     | jbang                  | ./jbang
        LINUX   | /my course/jbang       | '/my course/jbang'
        WINDOWS | jbang.cmd              | .\\jbang.cmd
        WINDOWS | workshop/jbang.cmd     | workshop\\jbang.cmd
        WINDOWS | C:\\Ann Lee\\jbang.cmd | cmd /c call "C:\\Ann Lee\\jbang.cmd"
        """)
    void aProgramIsStartedByItsPath(Platform platform, String path, String typed) {
        assertEquals(typed, platform.invocation(path));
    }

    @Test
    void changingTheFolderAlsoChangesTheDrive() {
        assertEquals("cd workshop", Platform.WINDOWS.changeTo("workshop"));
        assertEquals("pushd \"D:\\my work\"", Platform.WINDOWS.changeTo("D:\\my work"));
    }

    /** The broker and the maintainers' tools run only on a Unix. */
    @Test
    void noOtherClassAsksForTheSystem() throws IOException {
        var question = Pattern.compile("\"os\\.name\"|separatorChar ==");
        var asking = new ArrayList<String>();
        try (Stream<Path> files = Files.walk(Path.of("shared"))) {
            for (Path file : files.filter(PlatformTest::isSourceOfTheJudge).toList()) {
                if (question.matcher(Files.readString(file)).find()) {
                    asking.add(file.getFileName().toString());
                }
            }
        }
        assertEquals(List.of("Platform.java"), asking);
    }

    private static boolean isSourceOfTheJudge(Path file) {
        return file.toString().endsWith(".java")
                && !file.startsWith("shared/broker")
                && !file.startsWith("shared/tools");
    }

    /** PowerShell reads the brackets of {@code course [2027]} as a wildcard in any other kind of path. */
    @Test
    void theLauncherForWindowsUsesLiteralPaths() throws IOException {
        var wildcard = Pattern.compile("\\b(Test-Path|[GS]et-Content|Get-FileHash|Expand-Archive"
                + "|(Get|Move|Remove)-(Child)?Item) (?!-LiteralPath )");
        List<String> lines = Files.readAllLines(Path.of(".jbang/setup.ps1"));
        assertEquals(List.of(), lines.stream().filter(wildcard.asPredicate()).toList());
    }
}
