package workshop.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.run.Arguments;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import workshop.RaftPackage;

/** A replicated service needs no node, workload or option to be played. */
@Tag("long")
class ServiceSessionTest {
    private static final Map<String, String> LIBRARY = RaftPackage.sources(Repository.root());
    private static final Command PUT = new Command.Request("n0", "put", "{\"item_count\":4}");

    private static final String SHELF = """
        import java.time.Instant;
        import java.util.*;
        import node.Request;

        class Shelf extends raft.Service {
            record Put(int itemCount, Optional<Label> label) implements Request<PutOk> {}
            record PutOk() {}
            record Saved(int total) {}

            private int total;
            private transient Instant lastCall;

            Shelf() {
                on(Put.class, put -> {
                    total += put.itemCount();
                    lastCall = Instant.now();
                    return new PutOk();
                });
                keepInSnapshots(Saved.class, () -> new Saved(total), saved -> total = saved.total());
            }
        }
        """;

    private static final String LABEL = "record Label(String text, boolean isRed) {}\n";

    @TempDir
    Path folder;

    private Session session;

    private PageState open(String source) throws IOException {
        Files.writeString(folder.resolve("Label.java"), LABEL);
        Files.writeString(folder.resolve("Main.java"), "class Main { network.NetworkNode notInTheSimulator; }");
        Path file = Files.writeString(folder.resolve("Shelf.java"), source);
        assertTrue(ServiceFiles.isService(file));
        var trial = Arguments.trial("--node-count 3 --concurrency 2n --latency 10", List.of());
        session = Session.ofService(file, new ServiceFiles(LIBRARY), trial, 1);
        return at(0, new Command.Reload());
    }

    private PageState at(long millis, Command command) {
        return session.perform(new Command.Timed(millis * 1_000, command));
    }

    private PageState putAndJudge() {
        at(3_000, PUT);
        return at(3_000, new Command.Judge());
    }

    @Test
    void offersTheRequestsOfAServiceWhoseFilesAreInOnePackage() throws IOException {
        PageState opened = open(SHELF);

        assertEquals("", opened.problem());
        String value = "{\"item_count\":1,\"label\":{\"text\":\"text 1\",\"is_red\":true}}";
        assertEquals(List.of(new Operations.Example("put", value)), opened.examples());
        assertEquals(List.of("service.total"), opened.serviceFields());
        assertFalse(ServiceFiles.isService(folder.resolve("Main.java")));
        UserError refusal = assertThrows(UserError.class, () -> at(0, new Command.Request("n0", "put", "{}")));
        assertContains(refusal.getMessage(), "item_count");
        assertEquals("vacuous", at(0, new Command.Judge()).verdict());
        assertEquals("pass", putAndJudge().verdict());
    }

    @Test
    void aFieldThatNoReplyOrSnapshotShowsIsComparedToo() throws IOException {
        open(SHELF.replace("transient ", ""));

        PageState judged = putAndJudge();

        assertEquals("fail", judged.verdict());
        assertContains(judged.anomalies().getFirst().text(), "lastCall");
    }

    @Test
    @FullRun
    void aServiceOfAWorkspaceHasItsOwnNodeAndLibrary() throws IOException {
        Files.createDirectories(folder.resolve("raft"));
        for (var file : LIBRARY.entrySet()) {
            Files.writeString(folder.resolve("raft").resolve(file.getKey()), file.getValue());
        }
        String header = "//SOURCES raft/ServiceNode.java Label.java\n//MAIN ShelfNode\n";
        open(header + SHELF + "class ShelfNode extends raft.ServiceNode { ShelfNode() { super(new Shelf()); } }");
        at(0, new Command.Load(true));
        at(4_000, new Command.Crash("n1"));

        assertEquals("pass", at(4_000, new Command.Judge()).verdict());
    }

    @Test
    @FullRun
    void aHandlerThatThrowsFailsTheRun() throws IOException {
        open(SHELF.replace("total += put.itemCount()", "total += put.label().orElseThrow().text().length()"));

        PageState judged = putAndJudge();

        assertEquals("fail", judged.verdict());
        assertContains(judged.anomalies().getFirst().text(), "NoSuchElementException");
    }

    @Test
    @FullRun
    void savingARepairedServiceOffersItsRequests() throws IOException {
        assertContains(
                open(SHELF.replace("private int total;", "private int total")).problem(), "Shelf.java:10");

        Files.writeString(folder.resolve("Shelf.java"), SHELF.replace("Put", "Store"));

        assertEquals("store", at(0, new Command.Reload()).examples().getFirst().operation());
    }
}
