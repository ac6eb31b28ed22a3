//SOURCES Sessions.java

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import node.Json;
import node.Request;
import node.RpcError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends requests to a replicated service, and tries other nodes until one replies. Each request has a session and a
 * number that are the same in every attempt, so it takes effect once. Threads can share a client.
 */
public final class ServiceClient implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** A node that works gives up on a request after five seconds. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(6);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** @param lastUseMillis on the wall clock, which also runs while the machine sleeps */
    private record Session(String name, long lastSequence, long lastUseMillis) {}

    private final List<URI> nodes;
    private final Duration timeout;
    private final HttpClient http;
    private final Deque<Session> idleSessions = new ConcurrentLinkedDeque<>();

    /** The position of the node to try first. It moves on when that node fails. */
    private final AtomicInteger preferred = new AtomicInteger();

    /** @param addresses where the nodes listen for clients, such as {@code "127.0.0.1:8080"} */
    public ServiceClient(List<String> addresses) {
        this(addresses, DEFAULT_TIMEOUT);
    }

    /** @param timeout how long a call keeps trying. The default is 30 seconds. */
    public ServiceClient(List<String> addresses, Duration timeout) {
        if (addresses.isEmpty() || !timeout.isPositive()) {
            throw new IllegalArgumentException("a client needs at least one address, and a timeout above zero");
        }
        this.nodes = addresses.stream().map(ServiceClient::uriOf).toList();
        this.timeout = timeout;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
    }

    private static URI uriOf(String address) {
        URI uri = URI.create(address.contains("://") ? address : "http://" + address);
        if (uri.getHost() == null || uri.getPort() < 0) {
            throw new IllegalArgumentException(address + " is not a host and a port, such as 127.0.0.1:8080");
        }
        return uri;
    }

    /**
     * Blocks until the service has replied to the request.
     *
     * @throws RpcError the service's refusal. If it is not {@linkplain RpcError#isDefinite() definite}, as after a
     *     timeout, the request may have taken effect, or may still do so.
     */
    public <M extends Record & Request<R>, R extends Record> R call(M request) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Session session = borrowSession(deadlineNanos);
        long sequence = session.lastSequence() + 1;
        long startMillis = System.currentTimeMillis();
        var envelope = new Sessions.RaftRequest(session.name(), sequence, bodyOf(request));
        JsonNode reply = post(envelope, deadlineNanos).path("reply");
        if (!isError(reply) || errorIn(reply).code() != RpcError.CRASH) { // Otherwise the session may have expired.
            idleSessions.push(new Session(session.name(), sequence, startMillis));
        }
        if (isError(reply)) {
            throw errorIn(reply);
        }
        return Json.fromTree(reply, replyTypeOf(request));
    }

    @SuppressWarnings("unchecked") // The class of an M is a Request<R>.
    private static <M extends Record & Request<R>, R extends Record> Class<R> replyTypeOf(M request) {
        return Json.replyOf((Class<M>) request.getClass());
    }

    /** Takes only a session that will outlive the call's retries. */
    private Session borrowSession(long deadlineNanos) {
        for (Session idle = idleSessions.poll(); idle != null; idle = idleSessions.poll()) {
            if (System.currentTimeMillis() - idle.lastUseMillis() < Sessions.LIFETIME.toMillis() / 4) {
                return idle;
            }
        }
        try {
            JsonNode reply = post(new Sessions.RaftSession(), deadlineNanos);
            return new Session(reply.path("session").asString(), 0, 0);
        } catch (RpcError e) { // The request itself has not been sent.
            throw e.isDefinite() ? e : new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, e.getMessage());
        }
    }

    /** Returns the first reply that is not an error. */
    private JsonNode post(Record request, long deadlineNanos) {
        String body = Json.toText(bodyOf(request));
        String lastFailure = "";
        boolean mayHaveArrived = false;
        try {
            for (long left = deadlineNanos - System.nanoTime(); left > 0; left = deadlineNanos - System.nanoTime()) {
                int position = preferred.get();
                URI node = nodes.get(position);
                try {
                    return attempt(node, body, Duration.ofNanos(Math.min(left, ATTEMPT_TIMEOUT.toNanos())));
                } catch (IOException | JacksonException e) {
                    lastFailure = node.getAuthority() + ": " + e;
                    mayHaveArrived |= !(e instanceof ConnectException);
                } catch (RpcError refusal) { // This node cannot read the request, but an earlier one may have run it.
                    throw mayHaveArrived ? new RpcError(RpcError.CRASH, refusal.getMessage()) : refusal;
                }
                preferred.compareAndSet(position, (position + 1) % nodes.size());
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RpcError(RpcError.TIMEOUT, "the thread was interrupted before a node had replied");
        }
        throw new RpcError(
                RpcError.TIMEOUT, "no node replied within " + timeout.toMillis() + " ms. The last was " + lastFailure);
    }

    /** @throws IOException if another attempt may succeed */
    private JsonNode attempt(URI node, String body, Duration limit) throws IOException, InterruptedException {
        JsonNode reply = Json.MAPPER.readTree(exchange(node, body, limit));
        if (isError(reply) && !errorIn(reply).isWorthAnotherTry()) {
            throw errorIn(reply);
        }
        if (!reply.path("type").asString("").matches("raft_\\w+_ok")) {
            throw new IOException("it replied " + reply);
        }
        return reply;
    }

    /** The timeout of an {@code HttpRequest} would end with the response's headers, and not cover its body. */
    private String exchange(URI node, String body, Duration limit) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(node).POST(BodyPublishers.ofString(body)).build();
        Future<HttpResponse<String>> response = http.sendAsync(request, BodyHandlers.ofString());
        try {
            return response.get(limit.toNanos(), TimeUnit.NANOSECONDS).body();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (TimeoutException _) {
            throw new HttpTimeoutException("it did not reply in time");
        } finally {
            response.cancel(true);
        }
    }

    private static ObjectNode bodyOf(Record request) {
        ObjectNode body = (ObjectNode) Json.toTree(request);
        return body.put("type", Json.typeOf(request.getClass()));
    }

    private static boolean isError(JsonNode reply) {
        return reply.path("type").asString("").equals("error");
    }

    private static RpcError errorIn(JsonNode reply) {
        return new RpcError(
                reply.path("code").asInt(RpcError.CRASH), reply.path("text").asString(""));
    }

    /** Waits for the calls that are under way, and closes the connections. */
    @Override
    public void close() {
        http.close();
    }
}
