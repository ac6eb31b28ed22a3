package broker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.check.Api.Append;
import broker.check.Api.Appended;
import broker.check.Api.CommittedOffset;
import broker.check.Api.GroupOffsets;
import broker.check.Api.Page;
import broker.check.Api.Position;
import broker.check.Api.Problem;
import broker.check.Api.Status;
import broker.check.Api.TopicSettings;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A blocking, thread-safe client for one broker. It never repeats a write. Every method throws {@link RequestException}
 * if its request does not succeed.
 */
public final class BrokerClient {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);
    private static final int OK = 200;

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private static final JsonMapper JSON = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .build();

    private final URI url;
    private final Duration timeout;

    /** @param url such as {@code http://127.0.0.1:8080} */
    public BrokerClient(URI url) {
        this(url, DEFAULT_TIMEOUT);
    }

    private BrokerClient(URI url, Duration timeout) {
        this.url = url;
        this.timeout = timeout;
    }

    public URI url() {
        return url;
    }

    public BrokerClient withTimeout(Duration newTimeout) {
        return new BrokerClient(url, newTimeout);
    }

    public void createTopic(String topic, TopicSettings settings) {
        write("PUT", "/topics/" + topic, settings, JsonNode.class);
    }

    /** Returns where each record was appended, in the order of the request. */
    public List<Position> append(String topic, Append append) {
        return write("POST", "/topics/" + topic + "/records", append, Appended.class)
                .records();
    }

    /** Returns at most {@code max} records from {@code offset} on, without waiting for new ones. */
    public Page read(String topic, int partition, long offset, int max) {
        return get(
                "/topics/" + topic + "/partitions/" + partition + "/records?offset=" + offset + "&max=" + max,
                Page.class);
    }

    public void commit(String group, List<CommittedOffset> offsets) {
        write("PUT", "/groups/" + group + "/offsets", new GroupOffsets(offsets), GroupOffsets.class);
    }

    public List<CommittedOffset> committedOffsets(String group) {
        return get("/groups/" + group + "/offsets", GroupOffsets.class).offsets();
    }

    public Status status() {
        return get("/cluster/status", Status.class);
    }

    /** Returns the reply to {@code GET path} as text, for example that of {@code /metrics}. */
    public String text(String path) {
        return new String(send(request(path).build()).body(), UTF_8);
    }

    /** Whether the broker has joined its cluster. */
    public boolean isHealthy() {
        return healthStatus() == OK;
    }

    /** Whether the broker replies at all. */
    public boolean isReachable() {
        return healthStatus() != RequestException.NO_REPLY;
    }

    private int healthStatus() {
        try {
            text("/health");
            return OK;
        } catch (RequestException e) {
            return e.status();
        }
    }

    private <R> R get(String path, Class<R> replyType) {
        return parse(send(request(path).build()), replyType);
    }

    private <R> R write(String method, String path, Record body, Class<R> replyType) {
        var request = request(path)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                .build();
        return parse(send(request), replyType);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(url.resolve(path));
    }

    private static <R> R parse(HttpResponse<byte[]> response, Class<R> type) {
        try {
            return JSON.readValue(response.body(), type);
        } catch (JacksonException e) {
            throw new RequestException(
                    describe(response.request()) + " returned a malformed reply: " + e.getOriginalMessage(),
                    response.statusCode(),
                    true);
        }
    }

    private HttpResponse<byte[]> send(HttpRequest request) {
        var response = exchange(request);
        if (response.statusCode() == OK) {
            return response;
        }
        var problem = parse(response, Problem.class);
        throw new RequestException(
                describe(request) + " returned " + response.statusCode() + " " + problem.code() + ": "
                        + problem.detail(),
                response.statusCode(),
                !Boolean.FALSE.equals(problem.mayHaveHappened()));
    }

    /** The timeout covers the body too, because a broker can be paused in the middle of a reply. */
    private HttpResponse<byte[]> exchange(HttpRequest request) {
        var response = HTTP.sendAsync(request, BodyHandlers.ofByteArray());
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw noReply(request, "no reply within " + timeout.toMillis() + " ms", true);
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case ConnectException refused -> noReply(request, "could not connect", false);
                case IOException broken -> noReply(request, "the connection broke", true);
                default -> new IllegalStateException(describe(request) + " failed", e.getCause());
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw noReply(request, "interrupted", true);
        } finally {
            response.cancel(true);
        }
    }

    private static RequestException noReply(HttpRequest request, String reason, boolean mayHaveHappened) {
        return new RequestException(describe(request) + ": " + reason, RequestException.NO_REPLY, mayHaveHappened);
    }

    private static String describe(HttpRequest request) {
        return request.method() + " " + request.uri();
    }
}
