package broker.http;

import broker.api.BrokerException;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.eclipse.jetty.http.HttpStatus;

/** A failed request. A handler throws it, and the client receives it as an RFC 9457 document. */
final class Problem extends RuntimeException {
    static final String CONTENT_TYPE = "application/problem+json";

    private static final long serialVersionUID = 1;

    /**
     * The body of an error reply.
     *
     * @param mayHaveHappened false only if the request certainly wrote nothing
     * @param firstOffset for {@code offset-expired}, the oldest offset that remains
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Document(String title, int status, String code, String detail, boolean mayHaveHappened, Long firstOffset) {}

    private final transient Document document;

    Problem(Document document) {
        super(document.detail(), null, false, false);
        this.document = document;
    }

    /** A request that wrote nothing. */
    Problem(int status, String code, String detail) {
        this(new Document(HttpStatus.getMessage(status), status, code, detail, false, null));
    }

    static Problem badRequest(String detail) {
        return new Problem(400, "bad-request", detail);
    }

    static Problem notFound(String detail) {
        return new Problem(404, "not-found", detail);
    }

    static Problem tooLarge(String detail) {
        return new Problem(413, "too-large", detail);
    }

    static Problem unavailable(String detail) {
        return new Problem(503, "unavailable", detail);
    }

    static Problem timeout(String detail) {
        return new Problem(503, "timeout", detail);
    }

    static Problem of(BrokerException failure) {
        String detail = failure.getMessage();
        return switch (failure.kind()) {
            case INVALID -> badRequest(detail);
            case NOT_FOUND -> notFound(detail);
            case TOPIC_CONFLICT, SEQUENCE_CONFLICT, STALE_EPOCH, STALE_GENERATION ->
                new Problem(409, "conflict", detail);
            case OFFSET_OUT_OF_RANGE -> new Problem(410, "offset-expired", detail);
            case NOT_LEADER -> unavailable("The leader has changed. " + detail + " Retry.");
            case UNAVAILABLE, DELETION_PENDING -> unavailable(detail);
            case OUTCOME_UNKNOWN -> timeout(detail).thatMayHaveHappened();
            case TOO_MANY_PRODUCERS -> new Problem(429, "too-many-requests", detail);
            case DISK_FULL -> new Problem(507, "disk-full", detail);
        };
    }

    Document document() {
        return document;
    }

    Problem thatMayHaveHappened() {
        return with(true, document.firstOffset());
    }

    Problem withFirstOffset(long firstOffset) {
        return with(document.mayHaveHappened(), firstOffset);
    }

    private Problem with(boolean mayHaveHappened, Long firstOffset) {
        return new Problem(new Document(
                document.title(), document.status(), document.code(), document.detail(), mayHaveHappened, firstOffset));
    }
}
