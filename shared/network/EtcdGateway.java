package network;

import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import node.Json;
import node.RpcError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Calls etcd's API through its HTTP gateway, and moves on to the next member after a failure.
 *
 * <p>No failure of a call is definite. After a timeout or a change of leader, etcd may still commit the request,
 * and it can even report "database space exceeded" for a write that it has applied.
 */
final class EtcdGateway {
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Status() {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<URI> members;
    private final AtomicInteger current = new AtomicInteger();

    /** Any failure sets this, so that nothing depends on the words of etcd's errors. */
    private volatile boolean mayBeFull;

    EtcdGateway(List<URI> members) {
        this.members = members;
    }

    int memberCount() {
        return members.size();
    }

    /** Blocks until etcd responds. The gateway expects each {@code byte[]} in Base64, which is how Jackson writes it. */
    JsonNode call(String method, Record request) {
        int member = current.get();
        HttpRequest post = HttpRequest.newBuilder(members.get(member).resolve("/v3/" + method))
                .POST(BodyPublishers.ofByteArray(Json.MAPPER.writeValueAsBytes(request)))
                .build();
        Future<HttpResponse<String>> pending = http.sendAsync(post, BodyHandlers.ofString());
        try {
            // The timeout of an HttpRequest would end with the response's headers.
            HttpResponse<String> response = pending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                throw unknownOutcome(
                        member,
                        "it has no HTTP gateway (status 404). If etcd 3.4 has a configuration file,"
                                + " add the line \"enable-grpc-gateway: true\" there");
            }
            JsonNode body = Json.MAPPER.readTree(response.body());
            if (body.has("header")) {
                return body;
            }
            throw unknownOutcome(member, body.path("message").asString("HTTP status " + response.statusCode()));
        } catch (TimeoutException | InterruptedException _) {
            pending.cancel(true);
            throw unknownOutcome(member, "no reply within " + TIMEOUT.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw unknownOutcome(member, e.getCause().toString());
        } catch (JacksonException _) {
            throw unknownOutcome(member, "the reply is not JSON");
        }
    }

    /** Refuses a write before it is sent, and so definitely, for as long as etcd's alarm says that it is full. */
    void requireRoom() {
        if (mayBeFull) {
            JsonNode alarms = call("maintenance/status", new Status()).path("errors");
            if (alarms.toString().contains("NOSPACE")) {
                String text = "etcd is full. Compact it or raise its quota, and then run: etcdctl alarm disarm";
                Background.announceSeldom(text);
                throw new RpcError(RpcError.ABORT, text);
            }
            mayBeFull = false;
        }
    }

    private RpcError unknownOutcome(int member, String reason) {
        current.compareAndSet(member, (member + 1) % members.size());
        mayBeFull = true;
        return new RpcError(RpcError.CRASH, "a request to etcd at " + members.get(member) + " failed: " + reason);
    }
}
