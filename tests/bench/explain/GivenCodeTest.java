package bench.explain;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import workshop.Design;
import workshop.Setup;
import workshop.Workspace;

/** An explanation follows a value through given code, and quotes only the learner's lines. */
class GivenCodeTest {
    @Test
    @FullRun
    void namesTheFaultyLineOfACopiedDesign(@TempDir Path temp) throws IOException {
        Workspace workspace = Setup.run(Path.of(""), temp.resolve("workspace")).workspace();
        Path file = Design.named("5b-list-cas", workspace.catalog(), Path.of(""))
                .orElseThrow()
                .keepIn(workspace)
                .file();
        Files.writeString(file, Files.readString(file).replace("msg).size() - 1", "msg).size()"));

        Check.line("check --strict --rate 200 --time-limit 1 --seed 1", file)
                .failsWith("in n0's `send_ok`", "came from `extend(");
    }
}
