package bench.history;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import node.Json;
import node.RpcError;
import text.Durations;

/**
 * One line of a history: a process begins an operation, or learns how it ended.
 *
 * @param index the line's place in the history
 * @param timeNanos since the run began, or {@link #NO_TIME}
 * @param process the logical thread that acts: one operation at a time, retired after an indefinite result
 * @param action what is done; a record whose name is the operation's kind and whose only component is its value
 * @param error why it failed, or why nobody knows; null where nothing went wrong
 * @param clientId the client's address on the network, such as {@code c3}; null in a history read from a file
 * @param position where it stands in its file; null if the judge recorded it
 */
public record Op<A>(
        int index, long timeNanos, int process, Type type, A action, String error, String clientId, Position position) {
    /** The time of an event whose file gives none. */
    public static final long NO_TIME = -1;

    /** The client id of an event whose file does not even give a process. */
    public static final String ANONYMOUS = "";

    private static final Pattern ANSWER = Pattern.compile("error ([0-9]+): .*", Pattern.DOTALL);

    /** An event that the judge recorded. */
    public Op(int index, long timeNanos, int process, Type type, A action, String error, String clientId) {
        this(index, timeNanos, process, type, action, error, clientId, null);
    }

    /** An operation whose client is known only by its process number. */
    public Op(int index, long timeNanos, int process, Type type, A action, String error) {
        this(index, timeNanos, process, type, action, error, null);
    }

    /**
     * Names the client in a sentence: {@code client c3}, as in messages and timelines. History files do not record
     * client ids, so for those it is {@code process 4}, which matches {@code :process 4} in the file.
     *
     * <p>The id cannot be computed from the process number: after an indefinite result a thread always takes a new
     * process number, but it takes a new id only if the workload's client is not reusable.
     */
    public String client() {
        if (ANONYMOUS.equals(clientId)) {
            return "a client";
        }
        return clientId == null ? "process " + process : "client " + clientId;
    }

    Op<A> copy() {
        return new Op<>(index, timeNanos, process, type, action, error, clientId, position);
    }

    public boolean hasTime() {
        return timeNanos != NO_TIME;
    }

    /** Locates the event in a sentence: {@code 12.345 s}, or {@code line 7} if it has no time. */
    public String when() {
        return hasTime() ? Durations.seconds(timeNanos) : position.toString();
    }

    /** What an answer of this error is called in a history. */
    public static String error(RpcError error) {
        return error(error.code(), error.getMessage());
    }

    /** The same of an error that somebody else wrote down. */
    public static String error(int code, String text) {
        return "error " + code + ": " + text;
    }

    public enum Type {
        /** The operation begins. */
        INVOKE,
        /** It happened. */
        OK,
        /** It did not happen and never will. */
        FAIL,
        /** It may have happened, or may yet. */
        INFO
    }

    /** Whether it ended with an error that says it never happened, believed or not. */
    public boolean isRefused() {
        if (error == null) return false;
        var answer = ANSWER.matcher(error);
        return answer.matches() && RpcError.isDefinite(Integer.parseInt(answer.group(1)));
    }

    /** Returns the code of the error that the operation ended with, if it has one. */
    public Optional<Integer> errorCode() {
        return Optional.ofNullable(error)
                .map(ANSWER::matcher)
                .filter(Matcher::matches)
                .map(answer -> new BigInteger(answer.group(1)).intValue());
    }

    /** Whether the answer was the error of this code. */
    public boolean isError(int code) {
        return error != null && error.startsWith(error(code, ""));
    }

    /** The operation's kind in Jepsen's spelling: the action's name in snake case. */
    public String f() {
        return nameOf(action);
    }

    /** Returns the kind of operation that an action stands for. */
    public static String nameOf(Object action) {
        return action instanceof Named named ? named.operationName() : Json.typeOf(action.getClass());
    }

    /** An action on the cluster itself. Its values are no client's data. */
    public interface Administrative {}

    /** An action whose class stands for several kinds of operation. */
    public interface Named {
        String operationName();
    }
}
