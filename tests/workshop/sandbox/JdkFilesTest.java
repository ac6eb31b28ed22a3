package workshop.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkFilesTest {
    @Test
    void followsEveryIncludeOfTheSecurityFile(@TempDir Path folder) throws IOException {
        Path root = folder.toRealPath();
        Path home = root.resolve("jdk");
        Path policy = Files.writeString(root.resolve("policy.txt"), "include=nested.txt");
        Path link = Files.createSymbolicLink(root.resolve("java.config"), policy);
        Path nested = Files.writeString(root.resolve("nested.txt"), "include policy.txt");
        Path second = Files.writeString(root.resolve("second.txt"), "# include notes.txt");
        Files.writeString(root.resolve("notes.txt"), "");
        Path security = Files.writeString(
                Files.createDirectories(home.resolve("conf/security")).resolve("java.security"),
                "include ../../../java.config\ninclude ../../..${file.separator}second.txt\ninclude absent.txt");

        assertEquals(Set.of(home, security, link, policy, nested, second), Set.copyOf(JdkFiles.of(home)));
    }
}
