package bench.slice;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The methods that instrumented code calls. Their {@code frame} is null while nothing is recorded. If the recorder fails,
 * the recording ends and the node goes on.
 */
public final class Hooks {
    static final int UNCAUGHT = -1;

    /** The recordings in progress, by the number of their program. */
    static final Map<Integer, Recording> ACTIVE = new ConcurrentHashMap<>();

    private Hooks() {}

    public static Object enter(Object[] parameters, int program, int method) {
        Recording recording = ACTIVE.get(program);
        return recording == null ? null : recording.enter(method, parameters);
    }

    public static void before(Object frame, int instruction) {
        if (frame instanceof Frame running) {
            running.recording.attempt(() -> running.before(instruction));
        }
    }

    public static void after(Object result, Object frame) {
        if (frame instanceof Frame running) {
            running.recording.attempt(() -> running.after(result));
        }
    }

    public static void threw(Throwable exception, Object frame, int handler) {
        if (frame instanceof Frame running) {
            running.recording.attempt(
                    handler == UNCAUGHT
                            ? () -> running.threw(exception, false)
                            : () -> running.caught(exception, handler));
        }
    }

    public static Object box(boolean value) {
        return value;
    }

    public static Object box(char value) {
        return value;
    }

    public static Object box(int value) {
        return value;
    }

    public static Object box(long value) {
        return value;
    }

    public static Object box(float value) {
        return value;
    }

    public static Object box(double value) {
        return value;
    }
}
