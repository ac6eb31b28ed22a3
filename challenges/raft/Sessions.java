import java.time.Duration;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The requests with which a client gets a session of its own, and so can retry safely, through any node. */
final class Sessions {
    /** A session expires when it has been idle for this long. */
    static final Duration LIFETIME = Duration.ofMinutes(1);

    record RaftSession() implements Request<RaftSessionOk> {}

    record RaftSessionOk(String session) {}

    /**
     * A session sends one request at a time.
     *
     * @param sequence grows with each new request, and is the same in a retry
     * @param request the body of one of the service's requests, with its type
     */
    record RaftRequest(String session, long sequence, JsonNode request) implements Request<RaftRequestOk> {}

    /** @param reply the body of the service's reply, or of an error that a retry would not change */
    record RaftRequestOk(JsonNode reply) {}

    private Sessions() {}
}
