package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a clone, JBang builds every file that it can, and the judge builds the other nodes. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class ChoiceOfCompilerTest extends WithClone {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String KERNEL = "//SOURCES ../shared/node/*.java\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                BYTE_ORDER_MARK + KERNEL + "class Mine {}",
                KERNEL + "public final class Echo extends Node {",
                KERNEL + "public class Mine {}\r\npublic record Echo(String echo) {}\r",
                KERNEL + "//MAIN Mine\npackage mine;",
                "import node.Node;"
            })
    void theJudgeCompilesWhatJBangCannotAndItsErrorIsShown(String text) throws Exception {
        clone.write("mine/Mine.java", text);
        Clone.Result result =
                clone.set("INSTEAD_OF_INPUT", "echo does not compile; exit 1").jbang("run", "mine/Mine.java");
        assertTrue(result.err().contains("<compile-node>\n"), result.err());
        assertTrue(result.err().endsWith("\ndoes not compile\n"), result.err());
        assertEquals(1, result.code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                KERNEL + "public class Mine\r\n{\r\n    public record Echo(String echo) {}\r",
                KERNEL + "//MAIN mine.Mine\npackage mine;",
                "//DEPS com.example:kernel:1\nimport node.Node;",
                "public class NotANode {}"
            })
    void jbangCompilesEverythingElse(String text) throws Exception {
        clone.write("mine/Mine.java", text);
        Clone.Result result = clone.jbang("build", "mine/Mine.java");
        assertEquals(new Clone.Result(0, "", "jbang: building mine/Mine.java\n"), result);
    }

    @Test
    void aDirectiveAfterAByteOrderMarkIsFollowed() throws Exception {
        clone.write("mine/Mine.java", BYTE_ORDER_MARK + "//SOURCES Part.java");
        clone.write("mine/Part.java", "before");
        clone.jbang("build", "mine/Mine.java");
        clone.write("mine/Part.java", "after");
        clone.jbang("build", "mine/Mine.java");
        assertEquals(2, clone.builds());
    }
}
