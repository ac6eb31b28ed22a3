package broker.http;

import broker.http.Messages.ReadReply;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.Connection;

/**
 * Waits for records in short rounds, so that the poll follows a change of leader, and a client that has gone does not
 * keep its place until the wait is over.
 */
final class LongPoll {
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private LongPoll() {}

    /** @param read reads once, and waits at most for the given time */
    static ReadReply await(Context context, Duration wait, Function<Duration, ReadReply> read) throws IOException {
        long endNanos = System.nanoTime() + wait.toNanos();
        while (true) {
            long leftNanos = Math.max(0, endNanos - System.nanoTime());
            boolean isLastRound = leftNanos <= ROUND.toNanos();
            try {
                ReadReply reply = read.apply(Duration.ofNanos(Math.min(leftNanos, ROUND.toNanos())));
                if (!reply.records().isEmpty() || isLastRound || hasStoppedWaiting(context)) {
                    return reply;
                }
            } catch (Problem problem) {
                boolean mayFindNewLeader = problem.document().status() == 503 && System.nanoTime() - endNanos < 0;
                if (!mayFindNewLeader || isLastRound || hasStoppedWaiting(context)) {
                    throw problem;
                }
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }

    /**
     * Jetty does not watch a connection while a handler runs. If the socket is readable, the client has closed it or
     * has sent its next request.
     */
    private static boolean hasStoppedWaiting(Context context) throws IOException {
        Connection connection = ServletContextRequest.getServletContextRequest(context.req())
                .getConnectionMetaData()
                .getConnection();
        var socket = (SelectableChannel) connection.getEndPoint().getTransport();
        try (var selector = Selector.open()) {
            socket.register(selector, SelectionKey.OP_READ);
            return selector.selectNow() > 0;
        } catch (ClosedChannelException e) {
            return true;
        }
    }
}
