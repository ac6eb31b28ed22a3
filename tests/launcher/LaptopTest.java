package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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
        Path repository = Files.createDirectories(Path.of(clone.get("HOME"), ".m2/repository/org/example/plugin/1.0"));
        Files.writeString(repository.resolve("real.pom"), "<project>\n<html>true</html>\n</project>\n");
        clone.command("mvn", """
            #!/bin/sh
            echo '<!DOCTYPE html><p>Accept the terms' >"$HOME/.m2/repository/org/example/plugin/1.0/plugin-1.0.pom"
            echo '[ERROR] Failed to read artifact descriptor for org.example:plugin:jar:1.0'
            exit 1
            """);
        String complaint = clone.jbang("5c").err();
        assertTrue(complaint.contains("Log in to the network"), complaint);
        assertEquals(List.of("real.pom"), Clone.names(repository));
    }

    @Test
    void onlyTheLibrariesOfTheFailedBuildLoseTheirLoginPages() throws Exception {
        clone.write("../home/.m2/settings.xml", """
            <settings>
              <!-- no-longer used:
              <localRepository>${user.home}/old</localRepository> -->
              <localRepository>
                ${user.home}/my jars
              </localRepository>
            </settings>
            """);
        Path library = clone.write(
                "../home/my jars/org/used/1/used-1.pom",
                "<parent><groupId>org</groupId><artifactId>base</artifactId><version>2</version></parent>");
        Path parent = clone.write("../home/my jars/org/base/2/base-2.pom", "<html>");
        Path unused = clone.write("../home/my jars/org/unused/1/unused-1.pom", "<html>");
        Path commented = clone.write("../home/old/org/used/1/used-1.pom", "<html>");
        clone.fetched().set("DURING_BUILD", "echo 'Could not read artifact descriptor for org:used:jar:1'; exit 1");

        clone.jbang("5c").isUnavailable("removed web pages");

        assertEquals(
                List.of(parent),
                Stream.of(library, parent, unused, commented)
                        .filter(Files::notExists)
                        .toList());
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
