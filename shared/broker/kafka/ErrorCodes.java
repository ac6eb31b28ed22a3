package broker.kafka;

import broker.api.BrokerException;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Translates the core's failures. The code decides whether a client retries, looks for another broker or gives up. */
final class ErrorCodes {
    /** Clients give up at once on this code. They retry most others until their timeout. */
    static final Errors NO_TRANSACTIONS = Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;

    private ErrorCodes() {}

    static Errors ofPartition(BrokerException failure) {
        return switch (failure.kind()) {
            case NOT_LEADER, UNAVAILABLE -> Errors.NOT_LEADER_OR_FOLLOWER;
            case OUTCOME_UNKNOWN -> Errors.REQUEST_TIMED_OUT;
            case NOT_FOUND, DELETION_PENDING -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case SEQUENCE_CONFLICT -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case STALE_EPOCH -> Errors.INVALID_PRODUCER_EPOCH;
            case OFFSET_OUT_OF_RANGE -> Errors.OFFSET_OUT_OF_RANGE;
            case TOO_MANY_PRODUCERS -> Errors.POLICY_VIOLATION;
            case DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case INVALID, TOPIC_CONFLICT, STALE_GENERATION -> Errors.INVALID_REQUEST;
        };
    }

    static Errors ofGroup(BrokerException failure) {
        return switch (failure.kind()) {
            case STALE_GENERATION -> Errors.ILLEGAL_GENERATION;
            case INVALID -> Errors.POLICY_VIOLATION;
            default -> Errors.NOT_COORDINATOR;
        };
    }

    /** One topic's share of an admin request. */
    @FunctionalInterface
    interface TopicAction {
        void run() throws BrokerException;
    }

    /** Runs the action, and returns its error. The other topics of the request succeed or fail by themselves. */
    static ApiError attempt(TopicAction action) {
        try {
            action.run();
            return ApiError.NONE;
        } catch (BrokerException e) {
            return new ApiError(ofTopic(e), e.getMessage());
        } catch (ApiException e) {
            return ApiError.fromThrowable(e);
        }
    }

    /**
     * Attempts a change to each topic, and then reports each result. On {@code NOT_CONTROLLER}, the client sends the
     * whole request again, so that error becomes a timeout if any change may have happened.
     */
    static <T> void attemptEach(Collection<T> topics, Function<T, ApiError> attempt, BiConsumer<T, ApiError> report) {
        List<ApiError> errors = topics.stream().map(attempt).toList();
        boolean mayHaveChanged =
                errors.stream().anyMatch(error -> error.isSuccess() || error.is(Errors.REQUEST_TIMED_OUT));
        Iterator<T> each = topics.iterator();
        for (ApiError error : errors) {
            boolean mustNotRetry = mayHaveChanged && error.is(Errors.NOT_CONTROLLER);
            report.accept(each.next(), mustNotRetry ? new ApiError(Errors.REQUEST_TIMED_OUT, error.message()) : error);
        }
    }

    private static Errors ofTopic(BrokerException failure) {
        return switch (failure.kind()) {
            case TOPIC_CONFLICT, DELETION_PENDING -> Errors.TOPIC_ALREADY_EXISTS;
            case NOT_FOUND -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case INVALID -> Errors.POLICY_VIOLATION;
            case DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case OUTCOME_UNKNOWN -> Errors.REQUEST_TIMED_OUT; // A retry could report our own change as a conflict.
            default -> Errors.NOT_CONTROLLER; // The admin client looks for the new controller, and retries.
        };
    }
}
