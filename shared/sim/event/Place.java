package sim.event;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import sim.runtime.NodeCode;

/** A line of a node's source. */
public record Place(String file, int line) {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final int MAX_CAUSES = 10; // an exception may be its own indirect cause

    /** Where in a node's own code the calling thread is, if it is in one's at all. */
    public static Optional<Place> here() {
        return STACK.walk(frames -> frames.filter(Place::isOfANode)
                .findFirst()
                .map(frame -> new Place(frame.getFileName(), frame.getLineNumber())));
    }

    /** Returns whether the kernel's code for an rpc is nearer on the stack than any of a node's own. */
    static boolean isInRpc() {
        return STACK.walk(frames -> frames.takeWhile(frame -> !isOfANode(frame))
                .anyMatch(frame -> frame.getClassName().equals("node.OpenRequests")));
    }

    /** Returns the distinct lines of a node's source in the stack traces of an exception, from its root cause up. */
    static List<Place> framesOf(Throwable exception) {
        List<Place> frames = causesOf(exception).reversed().stream()
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .filter(NodeCode::contains)
                .map(frame -> new Place(frame.getFileName(), frame.getLineNumber()))
                .toList();
        return Stream.concat(NodeCode.origin(frames.stream()).stream(), frames.stream())
                .distinct()
                .toList();
    }

    /** Returns an exception followed by its causes. */
    static List<Throwable> causesOf(Throwable exception) {
        return Stream.iterate(exception, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }

    private static boolean isOfANode(StackFrame frame) {
        return NodeCode.contains(frame.getDeclaringClass()) && frame.getLineNumber() > 0;
    }

    @Override
    public String toString() {
        return file + ":" + line;
    }
}
