package bench.history;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import node.Json;
import node.RpcError;

/**
 * One line of a history: a process begins an operation, or learns how it ended.
 *
 * @param index the line's place in the history
 * @param timeNanos since the run began
 * @param process the logical thread that acts: one operation at a time, retired after an indefinite result
 * @param action what is done; a record whose name is the operation's kind and whose only component is its value
 * @param error why it failed, or why nobody knows; null where nothing went wrong
 * @param clientId the client's address on the network, such as {@code c3}; null in a history read from a file
 */
public record Op<A>(int index, long timeNanos, int process, Type type, A action, String error, String clientId) {
    private static final Pattern ANSWER = Pattern.compile("error ([0-9]+): .*", Pattern.DOTALL);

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
        return clientId == null ? "process " + process : "client " + clientId;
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
        return Json.typeOf(action.getClass());
    }
}
