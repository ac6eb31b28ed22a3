package broker.api;

import java.io.IOException;

/** The broker cannot start or cannot go on. The message tells the operator what happened, where, and what to do. */
public class FatalException extends IOException {
    private static final long serialVersionUID = 1;

    public FatalException(String message) {
        super(message);
    }

    public FatalException(String message, Throwable cause) {
        super(message, cause);
    }
}
