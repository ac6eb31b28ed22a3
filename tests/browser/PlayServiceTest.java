package browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Plays the manual's job queue, as the section on services in play.adoc does. */
@Tag(Visitor.TAG)
@Order(1)
class PlayServiceTest {
    private static final int WIDTH = 1366;
    private static final String SKIP = "Skip 1 s";

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    private static Locator field(Page page, String name) {
        return page.getByLabel(name, new Page.GetByLabelOptions().setExact(true));
    }

    private static String jobAt(String node, Page page) {
        return page.textContent(".node-row[data-node=" + node + "] [data-field='service.jobs[1]']");
    }

    private static int copiesOf(String request, Page page) {
        return page.locator(".entry.committed:text-is('" + request + "')").count();
    }

    @Test
    void anOldLeaderCatchesUpAndAWallClockMakesTheReplicasDiffer(Page page, @TempDir Path folder) throws IOException {
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        Path file = Files.copy(Path.of("tests/raft/nodes/jobs/JobQueue.java"), folder.resolve("JobQueue.java"));
        try (PlayPage play = visitor.play(page, file.toString())) {
            Locator operation = field(page, "Operation");
            assertEquals(
                    List.of("add", "take", "finish"),
                    operation.locator("option").allTextContents());
            field(page, "text").fill("bake");
            play.press("Send", SKIP, SKIP, SKIP);
            assertEquals(3, copiesOf("add bake", page));
            assertEquals(1, page.locator(".log-table").count());
            assertEquals(3, page.locator("[data-field='service.lastId']").count());

            String old = play.leader();
            String other = old.equals("n0") ? "n1" : "n0";
            play.press("Act on " + old, "Isolate " + old);
            operation.selectOption("take");
            field(page, "Node that gets the request").selectOption(other);
            play.press("Send", SKIP, SKIP, SKIP);
            assertContains(page.locator("#replies li").first().textContent(), "ok: take", "bake");
            assertEquals(2, copiesOf("take", page));
            assertNotEquals(jobAt(other, page), jobAt(old, page));

            play.press("Heal all", SKIP);
            assertEquals(3, copiesOf("take", page));
            assertEquals(jobAt(other, page), jobAt(old, page));

            operation.selectOption("finish");
            field(page, "id").fill("first");
            visitor.requireAccessible(page);
            play.press("Send");
            assertContains(page.textContent("#refusal"), "The field id of finish needs a value such as 1.");

            play.press("Judge");
            assertContains(page.textContent("#verdict"), "This run passes.");
            assertTrue(page.getByText("Save as test").isHidden(), "offers a test that it cannot write");

            Files.writeString(file, Files.readString(file).replace("now().plus(", "Instant.now().plus("));
            assertContains(page.textContent("#verdict.fail"), "differ", "jobs");
        }
    }
}
