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
    private static final String READS_ON_FROM_THE_SAME_PLACE = """
        var entries = new ArrayList<Entry>();
        int place = (int) (offset % PAGE);
        for (long number = offset / PAGE; ; number++) {
            var page = page(key, number);
            for (int i = place; i < page.size(); i++) entries.add(new Entry(number * PAGE + i, page.get(i)));
            if (page.size() < PAGE) return entries;
        }
        """;

    @Test
    @FullRun
    void namesTheFaultyLineOfACopiedDesign(@TempDir Path temp) throws IOException {
        Workspace workspace = Setup.run(Path.of(""), temp.resolve("workspace")).workspace();
        Path file = Design.named("5c-pages", workspace.catalog(), Path.of(""))
                .orElseThrow()
                .keepIn(workspace)
                .file();
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst(
                                "(?s)long number = offset / PAGE;.*?return entries;", READS_ON_FROM_THE_SAME_PLACE));

        Check.line(
                        "check --strict --faults contention --rate 50 --time-limit 10 --max-writes-per-key 220 --seed"
                                + " 209",
                        file)
                .failsWith("int-poll-skip", "`i` (1) came from `offset % 100` (1 % 100) at line ");
    }
}
