package broker.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.check.Api.Append;
import broker.check.Api.NewRecord;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker is only as good as the client's judgement of whether a failed write may have happened. */
final class BrokerClientTest {
    private HttpServer server;

    private BrokerClient clientOf(HttpHandler handler) throws IOException {
        server = HttpServer.create(new InetSocketAddress(Ports.LOOPBACK, 0), 0, "/", handler);
        server.start();
        return new BrokerClient(URI.create(
                "http://" + Ports.LOOPBACK + ":" + server.getAddress().getPort()));
    }

    @AfterEach
    void stopServer() {
        if (server != null) {
            server.stop(0);
        }
    }

    private static RequestException failedAppend(BrokerClient client) {
        var append = new Append(List.of(NewRecord.to(0, "hello")), null, null);
        return assertThrows(RequestException.class, () -> client.append("orders", append));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        503 | {"code": "unavailable", "mayHaveHappened": false} | false
        503 | {"code": "timeout", "mayHaveHappened": true}      | true
        503 | {"code": "timeout"}                               | true
        500 | <html>                                            | true
        200 | <html>                                            | true
        """)
    void anErrorIsDefiniteOnlyIfTheBrokerSaysSo(int status, String body, boolean mayHaveHappened) throws IOException {
        var error = failedAppend(clientOf(exchange -> reply(exchange, status, body)));
        assertEquals(mayHaveHappened, error.mayHaveHappened());
        assertEquals(status, error.status());
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Test
    void aBrokenConnectionLeavesTheOutcomeOpenAndIsNotRetried() throws IOException {
        var requests = new AtomicInteger();
        var client = clientOf(exchange -> {
            requests.incrementAndGet();
            exchange.close();
        });
        assertTrue(failedAppend(client).mayHaveHappened());
        assertEquals(1, requests.get());
    }

    @Test
    void aReplyThatStopsHalfwayTimesOut() throws IOException {
        var client = clientOf(exchange -> exchange.sendResponseHeaders(200, 100));
        var error = failedAppend(client.withTimeout(Duration.ofMillis(200)));
        assertEquals(RequestException.NO_REPLY, error.status());
        assertTrue(error.mayHaveHappened());
    }

    /** The port of a server that has just stopped can still accept a connection, or be taken by another test. */
    @Test
    void aRefusedConnectionIsDefinite() {
        var client = new BrokerClient(URI.create(
                "http://" + Ports.LOOPBACK + ":" + Ports.free(List.of()).http()));
        assertFalse(failedAppend(client).mayHaveHappened());
    }
}
