package workshop.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.check.Target;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlayServerTest {
    private static final String JUDGE = "{\"time\":0,\"command\":{\"type\":\"Judge\"}}";

    private static PlayServer server;
    private static URI address;

    @BeforeAll
    static void start() throws IOException {
        Target echo = Target.named("1");
        server = new PlayServer(Session.of(echo.file(), echo.trials(List.of()).getFirst(), 1), 0);
        address = URI.create(server.url());
        assertEquals(200, post(JUDGE));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Uses a socket, because the JDK's HTTP client sets Host itself. */
    private static int status(String request, String body, String... headers) throws IOException {
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            String head =
                    request + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\nContent-Length: " + body.length();
            socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(UTF_8));
            String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
            return Integer.parseInt(line.split(" ")[1]);
        }
    }

    private static int post(String body) throws IOException {
        return status("POST /command?" + address.getQuery(), body, "Host: " + address.getAuthority());
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /", "GET /revision", "GET /test", "POST /command"})
    void everyRouteNeedsTheTokenTheHostAndTheOrigin(String route) throws IOException {
        String host = "Host: " + address.getAuthority();
        String withToken = route + "?" + address.getQuery();

        assertEquals(200, status(withToken, JUDGE, host, "Origin: http://" + address.getAuthority()));
        assertEquals(403, status(route, JUDGE, host));
        assertEquals(403, status(route + "?token=" + "0".repeat(32), JUDGE, host));
        assertEquals(403, status(withToken, JUDGE, host, "Origin: http://other.example"));
        assertEquals(403, status(withToken, JUDGE, host, "Origin: http://127.0.0.1:1"));
        assertEquals(403, status(withToken, JUDGE, "Host: other.example", "Origin: http://other.example"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{\"time\":0}",
                "{\"time\":0,\"command\":{\"type\":\"Open\"}}",
                "{\"time\":0,\"command\":{\"type\":\"Crash\"}}"
            })
    void aMalformedCommandIsRefused(String body) throws IOException {
        assertEquals(400, post(body));
    }

    @Test
    void aRequestGoesToTheFirstClientByDefault() throws IOException {
        assertEquals(200, post("""
            {"time":0,"command":{"type":"Request","node":"n0","operation":"echo","value":"\\"a\\""}}
            """));
        assertEquals(200, post(JUDGE));
    }

    @Test
    void aLongRequestIsRefused() throws IOException {
        assertEquals(413, post(JUDGE + " ".repeat(16_384)));
    }
}
