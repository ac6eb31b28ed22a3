package bench.support;

import bench.process.Platform;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** A mistake of whoever gave the command: one message says what is wrong, where, and what to do. */
public final class UserError extends RuntimeException {
    private final int exitCode;

    /** A mistake on the command line. */
    public UserError(String message) {
        this(message, ExitCodes.USAGE);
    }

    public UserError(String message, int exitCode) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    /** @throws UserError where {@code value}, which {@code option} gives, is out of its range */
    public static void unlessBetween(String option, long value, long least, long most) {
        if (value < least || value > most)
            throw new UserError(option + " is " + value + "; it must be between " + least + " and " + most);
    }

    /** @throws UserError on Windows, where {@code feature} needs WSL */
    public static void unlessUnix(String feature) {
        Platform.current().refusalOf(feature).ifPresent(refusal -> {
            throw new UserError(refusal, ExitCodes.UNAVAILABLE);
        });
    }

    /** A file that is given, but cannot be used. */
    public static UserError ofInput(String message) {
        return new UserError(message, ExitCodes.NO_INPUT);
    }

    /** Why a file could not be used, in words for a person. */
    public static String reason(IOException problem) {
        return switch (problem) {
            case AccessDeniedException e -> "permission denied for " + e.getFile();
            case NoSuchFileException e -> "there is no " + e.getFile();
            case FileAlreadyExistsException e -> e.getFile() + " already exists";
            default -> problem.getMessage();
        };
    }

    public int exitCode() {
        return exitCode;
    }
}
