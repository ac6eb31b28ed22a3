package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import bench.process.Script;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher repairs the user's environment if it can, and otherwise reports it with an exit code of its own. */
@EnabledOnOs(OS.LINUX)
class EnvironmentTest extends WithClone {

    /** Runs a shell command in the environment that java gets, and returns its output. */
    private String inPlaceOfJava(String command) throws Exception {
        String output = clone.set("INSTEAD_OF_INPUT", command).jbang("check").out();
        return output.split("<check>\n")[1].strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG", "LC_ALL", "LC_CTYPE", "LC_TIME"})
    void aLocaleThatIsNotInstalledIsReplaced(String variable) throws Exception {
        assumeTrue(clone.borrow("locale"), "this machine has no locale command");
        clone.set(variable, "xx_YY.UTF-8");
        assertEquals("UTF-8", inPlaceOfJava("locale charmap 2>&1"));
    }

    @Test
    void aWorkingLocaleIsKept() throws Exception {
        clone.command("locale", "#!/bin/sh\necho UTF-8\n");
        assertEquals("unset", inPlaceOfJava("echo ${LC_ALL:-unset}"));
    }

    @Test
    void anyInstalledUtf8LocaleWillDo() throws Exception {
        clone.command("locale", "#!/bin/sh\nprintf '%s\\n' C POSIX de_DE en_US.utf8\n");
        assertEquals("en_US.utf8", inPlaceOfJava("echo $LC_ALL"));
    }

    @Test
    void aJvmThatCannotStartIsNotAVerdict() throws Exception {
        clone.jbang("check");
        Script.executable(Path.of(clone.get("JAVA_HOME"), "bin", "java"), """
            #!/bin/sh
            echo 'Error occurred during initialization of VM'
            echo 'Could not reserve enough space for object heap'
            exit 1
            """);
        for (String verb : List.of("check", "test")) { // built before, and not yet
            clone.jbang(verb).isUnavailable("java does not start: Could not reserve enough space", "ulimit -a");
        }
    }
}
