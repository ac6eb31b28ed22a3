package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;

import bench.support.LoopbackServer;
import bench.support.LoopbackServer.Response;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** A stock JBang with an empty cache runs solutions from a web server. The launcher only hands it the command lines. */
@DisabledOnOs(OS.WINDOWS)
@FullRun
class WebAddressTest {
    private static final String INIT = """
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1","n2"]}}
        """;

    private LoopbackServer server;
    private Clone user;

    @BeforeEach
    void serveTheRepository(@TempDir Path folder) throws Exception {
        server = new LoopbackServer(0);
        server.start(exchange -> {
            Path file = Path.of(Clone.repository() + exchange.getRequestURI().getPath())
                    .normalize();
            return file.startsWith(Clone.repository()) && Files.isRegularFile(file)
                    ? new Response(200, "text/plain", Files.readAllBytes(file))
                    : Response.text(404, "not found");
        });
        user = new Clone(folder)
                .withRealTools()
                .set("JBANG_DIR", folder.resolve("empty cache").toString());
        jbang(0, "trust", "add", server.url());
    }

    @AfterEach
    void stopTheServer() {
        server.close();
    }

    @Test
    void aSolutionRunsByItsAddress() throws Exception {
        assertContains(jbang(0, "run", server.url() + "challenges/5c.java").out(), "init_ok");
    }

    @Test
    void theBrokerRunsByItsAddress() throws Exception {
        assertContains(
                jbang(0, "run", server.url() + "challenges/7.java", "--help").out(), "Runs a broker");
    }

    @Test
    void aRemoteCatalogRunsAStageAndSaysWhatAVerbNeeds() throws Exception {
        jbang(0, "catalog", "add", "--global", "--name", "glomers", server.url() + "jbang-catalog.json");
        assertContains(jbang(0, "9c@glomers").out(), "init_ok");
        assertContains(jbang(69, "check@glomers", "5c").err(), "clone the repository");
    }

    private Clone.Result jbang(int exitCode, String... arguments) throws Exception {
        Clone.Result result =
                user.start(user.bin, user.root.resolve("jbang"), arguments).finish(INIT);
        assertEquals(exitCode, result.code(), result.err());
        return result;
    }
}
