package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The launcher copes with what USB drives and guest networks do to a laptop. */
@DisabledOnOs(OS.WINDOWS)
class LaptopTest extends Fetching {
    @Test
    void onlyRealMacSidecarsAreRemoved() throws Exception {
        Path sidecar = clone.write("shared/node/._Node.java", "\0\5\26\7\0\2\0\0Mac OS X");
        Path notes = clone.write("shared/node/._Notes.java", "// mine");
        assertEquals(0, clone.fetched().jbang("5c").code());
        assertFalse(Files.exists(sidecar));
        assertTrue(Files.exists(notes));
    }

    @Test
    void aLoginPageIsNamedAndNotKept() throws Exception {
        Path repository = Files.createDirectories(Path.of(clone.get("HOME"), ".m2", "repository"));
        Files.writeString(repository.resolve("real.pom"), "<project>\n<html>true</html>\n</project>\n");
        clone.command("mvn", """
            #!/bin/sh
            echo '<!DOCTYPE html><p>Accept the terms' >"$HOME/.m2/repository/plugin.pom"
            exit 1
            """);
        String complaint = clone.jbang("5c").err();
        assertTrue(complaint.contains("Log in to the network"), complaint);
        assertEquals(List.of("real.pom"), Clone.names(repository));
    }

    @Test
    void mavenGetsTheProxyOfTheEnvironment() throws Exception {
        clone.command("mvn", "#!/bin/sh\necho \"$JDK_JAVA_OPTIONS\"\nexit 1\n");
        clone.set("https_proxy", "http://proxy.example:3128/").set("no_proxy", ".a.example, b.example");
        String complaint = clone.jbang("5c").err();
        assertTrue(complaint.contains("-Dhttps.proxyHost=proxy.example -Dhttps.proxyPort=3128 "), complaint);
        assertTrue(complaint.contains("|a.example|*.a.example|b.example|*.b.example "), complaint);
    }

    @Test
    void theLauncherOfAWorkspaceWorksThroughALink() throws Exception {
        clone.fetched().borrow("dirname");
        clone.write("workshop/.workshop/course", "..\n");
        Path launcher =
                clone.write("workshop/jbang", Files.readString(Path.of("challenges/exercises/workspace/jbang")));
        assertTrue(launcher.toFile().setExecutable(true));
        Path link = Files.createSymbolicLink(folder.resolve("course"), folder.relativize(launcher));
        assertEquals(0, clone.start(folder, link, "5c").finish("").code());
    }
}
