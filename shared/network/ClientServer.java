package network;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import node.Json;
import node.RpcError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The clients' endpoint: a client posts the body of a request, and gets the body of the reply. */
final class ClientServer {
    /** A third of etcd's limit for a value, which leaves room for a node that stores requests in batches. */
    static final int MAX_BODY_BYTES = 512 * 1024;

    private static final int MAX_OPEN_REQUESTS = 512;

    private static final int MAX_CONNECTIONS = 4_096;

    /** A client that takes longer to send its request, or to take the response, loses its connection. */
    private static final int MAX_REQUEST_SECONDS = 10;

    private static final int MAX_RESPONSE_SECONDS = 60;

    /** No web page can have one of these as its own host, unless this machine has served it. */
    private static final Pattern FIXED_HOST = Pattern.compile("localhost|[0-9.]+|\\[.*]");

    /** @param peers the nodes to which this one is connected */
    record Status(String name, Map<String, String> labels, List<String> peers) {}

    interface Backend {
        /** Blocks until it has the reply to a request, whose body had this many bytes. */
        ObjectNode call(ObjectNode request, int bytes);

        /** Returns at once, even if the node is stuck. */
        Status status();
    }

    private record Response(int status, JsonNode body) {
        static Response of(ObjectNode reply) {
            boolean isError = reply.path("type").asString("").equals("error");
            return new Response(isError ? statusOf(reply.path("code").asInt(RpcError.CRASH)) : HTTP_OK, reply);
        }

        static Response refusal(int status, String text) {
            return new Response(status, Replies.error(new RpcError(RpcError.MALFORMED_REQUEST, text)));
        }
    }

    private final HttpServer server;
    private final List<String> requestTypes;
    private final String host;
    private final Backend node;
    private final Semaphore openRequests = new Semaphore(MAX_OPEN_REQUESTS);

    /** @param requestTypes the types that a client may send. The node's other handlers are for its peers. */
    ClientServer(Address address, List<String> requestTypes, Backend node) {
        this.host = address.host();
        this.requestTypes = requestTypes;
        this.node = node;
        System.setProperty("sun.net.httpserver.nodelay", "true"); // Otherwise a body waits 40 ms behind its headers.
        System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(MAX_REQUEST_SECONDS));
        System.setProperty("sun.net.httpserver.maxRspTime", Integer.toString(MAX_RESPONSE_SECONDS));
        System.setProperty("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
        System.setProperty("sun.net.httpserver.maxIdleConnections", Integer.toString(MAX_CONNECTIONS));
        try {
            server = HttpServer.create(address.resolve(), MAX_OPEN_REQUESTS, "/", this::handle);
        } catch (IOException e) {
            throw StartFailure.ofResource("cannot listen on " + address + ": " + e.getMessage()
                    + ". Choose another address with --port or --listen.");
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    }

    void start() {
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = respond(exchange);
            // A client that is still sending would see a broken connection instead of the refusal.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            byte[] body = (Json.MAPPER.writeValueAsString(response.body()) + "\n").getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(response.status(), -1);
            } else {
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        if (exchange.getRequestHeaders().containsKey("Origin")) { // A browser adds this header to every POST.
            return Response.refusal(HTTP_FORBIDDEN, "a web page may not send requests to a node");
        }
        if (List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
            return status(exchange);
        }
        if (!exchange.getRequestMethod().equals("POST")) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD, POST");
            return Response.refusal(HTTP_BAD_METHOD, "POST the body of a request, as curl -d does");
        }
        if (!openRequests.tryAcquire()) {
            String text = "the node already has " + MAX_OPEN_REQUESTS + " open requests. Try again later";
            return Response.of(Replies.error(new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, text)));
        }
        try {
            return respondTo(exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1));
        } catch (RpcError e) {
            return Response.of(Replies.error(e));
        } finally {
            openRequests.release();
        }
    }

    /** A web page can point its own name at this machine, and then read what it gets from that name. */
    private Response status(HttpExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst("Host");
        String name = header == null ? host : header.replaceFirst(":\\d+$", "");
        if (!name.equalsIgnoreCase(host) && !FIXED_HOST.matcher(name).matches()) {
            return Response.refusal(
                    HTTP_FORBIDDEN, "ask for a node's status by its IP address, or by its --listen name");
        }
        return new Response(HTTP_OK, Json.toTree(node.status()));
    }

    private Response respondTo(byte[] body) {
        // Nodes store JSON in ASCII, which can be three times as long as the body.
        ObjectNode request = body.length > MAX_BODY_BYTES ? null : parse(body);
        boolean mayBeTooLong = body.length > MAX_BODY_BYTES / 8;
        if (request == null || (mayBeTooLong && Json.toText(request).length() > MAX_BODY_BYTES)) {
            String text = "a request can have at most " + MAX_BODY_BYTES + " bytes. A non-ASCII character counts as 6";
            return Response.refusal(HTTP_ENTITY_TOO_LARGE, text);
        }
        String type = request.get("type").stringValue();
        if (!requestTypes.contains(type)) {
            throw new RpcError(RpcError.NOT_SUPPORTED, "a client may send only the types " + requestTypes);
        }
        request.remove("in_reply_to"); // The node would take the request for a reply.
        return Response.of(node.call(request, body.length));
    }

    private static ObjectNode parse(byte[] body) {
        try {
            if (Json.MAPPER.readTree(body) instanceof ObjectNode request
                    && request.path("type").isString()) {
                return request;
            }
            throw new RpcError(RpcError.MALFORMED_REQUEST, "the body must be a JSON object with a \"type\"");
        } catch (JacksonException e) {
            throw new RpcError(RpcError.MALFORMED_REQUEST, "the body is not JSON: " + e.getOriginalMessage());
        }
    }

    private static int statusOf(int code) {
        return switch (code) {
            case RpcError.TIMEOUT -> HTTP_GATEWAY_TIMEOUT;
            case RpcError.TEMPORARILY_UNAVAILABLE -> HTTP_UNAVAILABLE;
            case RpcError.NOT_SUPPORTED, RpcError.MALFORMED_REQUEST -> HTTP_BAD_REQUEST;
            case RpcError.NODE_NOT_FOUND, RpcError.KEY_DOES_NOT_EXIST -> HTTP_NOT_FOUND;
            default -> RpcError.isDefinite(code) ? HTTP_CONFLICT : HTTP_INTERNAL_ERROR;
        };
    }
}
