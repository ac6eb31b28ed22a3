package broker.http;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** Refuses the requests that the broker should not even start to work on. */
final class Guards {
    private final InetAddress address;
    private final Semaphore requests = new Semaphore(Limits.MAX_REQUESTS_IN_FLIGHT);
    private final Semaphore longPolls = new Semaphore(Limits.MAX_LONG_POLLS);
    private final Semaphore bodyBytes = new Semaphore(Limits.MAX_BODY_BYTES_IN_FLIGHT);

    Guards(InetAddress address) {
        this.address = address;
    }

    /**
     * A web page can point its own host name at 127.0.0.1 (DNS rebinding), and the browser then lets it talk to the
     * broker. Its requests still carry that name in the Host header.
     */
    void checkHost(Context context) {
        String host = context.req().getServerName();
        boolean isOurs = host.equals(address.getHostAddress()) || host.equalsIgnoreCase("localhost");
        if (address.isLoopbackAddress() && !isOurs) {
            throw new Problem(
                    403, "foreign-host", "The Host header must name " + address.getHostAddress() + " or localhost.");
        }
    }

    /** Refuses a request when the broker is full. A queue would only use up memory and make every client wait. */
    Handler limited(Handler handler) {
        return context -> {
            int bytes = bytesToReserve(context);
            acquire(requests, 1, Limits.MAX_REQUESTS_IN_FLIGHT + " requests");
            try {
                acquire(bodyBytes, bytes, Limits.MAX_BODY_BYTES_IN_FLIGHT + " bytes of requests");
                try {
                    handler.handle(context);
                } finally {
                    bodyBytes.release(bytes);
                }
            } finally {
                requests.release();
            }
        };
    }

    /** Long polls have a limit of their own, or they could lock out the appends that they are waiting for. */
    Handler limitedAsLongPoll(Handler handler) {
        return context -> {
            acquire(longPolls, 1, Limits.MAX_LONG_POLLS + " long polls");
            try {
                handler.handle(context);
            } finally {
                longPolls.release();
            }
        };
    }

    int requestsInFlight() {
        int polls = Limits.MAX_LONG_POLLS - longPolls.availablePermits();
        return polls + Limits.MAX_REQUESTS_IN_FLIGHT - requests.availablePermits();
    }

    /**
     * Reads a JSON body; no body counts as an empty object. A web page can post a form or plain text to any address,
     * but its browser asks the server for permission before it posts JSON, and the broker never gives it.
     */
    static <T> T body(Context context, Class<T> type) {
        byte[] body = read(context);
        if (body.length == 0) {
            return Json.parse("{}".getBytes(StandardCharsets.UTF_8), type);
        }
        String contentType = Objects.requireNonNullElse(context.contentType(), "");
        String mediaType = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        if (!mediaType.equals(Json.CONTENT_TYPE)) {
            throw new Problem(415, "not-json", "Send the body with the header 'Content-Type: application/json'.");
        }
        return Json.parse(body, type);
    }

    private static byte[] read(Context context) {
        try {
            byte[] body = context.req().getInputStream().readNBytes(maxBodyBytes(context) + 1);
            checkSize(context, body.length);
            return body;
        } catch (IOException e) {
            throw Problem.badRequest("The body did not arrive completely.");
        }
    }

    private static int bytesToReserve(Context context) {
        if (context.header("Transfer-Encoding") != null) {
            return maxBodyBytes(context);
        }
        long declared = Math.max(0, context.req().getContentLengthLong());
        checkSize(context, declared);
        return (int) declared;
    }

    private static void checkSize(Context context, long bytes) {
        if (bytes > maxBodyBytes(context)) {
            throw Problem.tooLarge(
                    "The body is larger than " + Limits.MAX_BODY_BYTES + " bytes. Send fewer records per request.");
        }
    }

    /** Forwarding makes an append larger, because it adds the partition to each record. */
    private static int maxBodyBytes(Context context) {
        return Forwarder.wasForwarded(context) ? 2 * Limits.MAX_BODY_BYTES : Limits.MAX_BODY_BYTES;
    }

    private static void acquire(Semaphore semaphore, int permits, String limit) {
        if (!semaphore.tryAcquire(permits)) {
            throw new Problem(429, "too-many-requests", "The broker is at its limit of " + limit + ". Retry later.");
        }
    }
}
