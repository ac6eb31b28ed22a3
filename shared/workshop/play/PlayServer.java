package workshop.play;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import bench.report.html.ReportPage;
import bench.support.LoopbackServer;
import bench.support.LoopbackServer.Response;
import bench.support.Repository;
import bench.support.UserError;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves a {@link Session} to a browser on this machine. Any web page can send requests to loopback, so each request
 * needs the token, this server's name as its {@code Host}, and no other {@code Origin}.
 */
public final class PlayServer implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 16_384;
    private static final int TOKEN_BYTES = 16;
    private static final String PAGE_FOLDER = "shared/workshop/play/page";
    private static final List<String> SCRIPTS = List.of(
            "session.js",
            "request-value.js",
            "requests.js",
            "faults.js",
            "messages.js",
            "actions.js",
            "next-change.js",
            "verdict.js",
            "main.js");

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private final Session session;
    private final String page;
    private final String query;
    private final LoopbackServer server;

    /** @param port 0 for any free one */
    public PlayServer(Session session, int port) throws IOException {
        var token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        this.session = session;
        this.page = page(Repository.root());
        this.query = "token=" + HexFormat.of().formatHex(token);
        this.server = new LoopbackServer(port);
        server.start(this::respond);
    }

    private static String page(Path root) throws IOException {
        Path folder = root.resolve(PAGE_FOLDER);
        var script = new StringBuilder();
        for (String name : SCRIPTS) {
            script.append(Files.readString(folder.resolve(name)));
        }
        return ReportPage.withView(
                root,
                Files.readString(folder.resolve("play.html")),
                script.toString(),
                Files.readString(folder.resolve("play.css")));
    }

    /** Returns the page's address, which includes the token. */
    public String url() {
        return server.url() + "?" + query;
    }

    private Response respond(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "same-origin");
        if (!isAllowed(exchange)) {
            return Response.text(HTTP_FORBIDDEN, "Open the whole address that play has printed, with its token.");
        }
        try {
            return switch (exchange.getRequestMethod() + " "
                    + exchange.getRequestURI().getPath()) {
                case "GET /" -> new Response(HTTP_OK, "text/html", page);
                case "GET /revision" -> Response.text(HTTP_OK, Integer.toString(session.refresh()));
                case "GET /test" -> Response.text(HTTP_OK, session.test());
                case "POST /command" -> perform(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES + 1));
                default -> Response.text(HTTP_NOT_FOUND, "There is no such page.");
            };
        } catch (UserError e) {
            return Response.text(HTTP_BAD_REQUEST, e.getMessage());
        } catch (OutOfMemoryError e) {
            return Response.text(
                    HTTP_INTERNAL_ERROR, "The memory is full. Check whether the node's state grows without bound.");
        } catch (RuntimeException e) {
            return Response.text(HTTP_INTERNAL_ERROR, "This is a bug in the judge, not in your node: " + e);
        }
    }

    private boolean isAllowed(HttpExchange exchange) {
        String host = exchange.getRequestHeaders().getFirst("Host");
        String origin = exchange.getRequestHeaders().getFirst("Origin");
        String givenQuery = Objects.toString(exchange.getRequestURI().getRawQuery(), "");
        return (origin == null || origin.equals("http://" + host))
                && MessageDigest.isEqual(query.getBytes(UTF_8), givenQuery.getBytes(UTF_8));
    }

    private Response perform(byte[] body) {
        if (body.length > MAX_REQUEST_BYTES) {
            return Response.text(
                    HTTP_ENTITY_TOO_LARGE,
                    "A request can have at most " + MAX_REQUEST_BYTES + " bytes. Use a shorter value.");
        }
        return new Response(HTTP_OK, "application/json", MAPPER.writeValueAsString(session.perform(parse(body))));
    }

    private static Command.Timed parse(byte[] body) {
        var unknown = new UserError("The server does not know that command. Reload the page.");
        try {
            return Optional.ofNullable(MAPPER.readValue(body, Command.Timed.class))
                    .orElseThrow(() -> unknown);
        } catch (JacksonException e) {
            throw unknown;
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
