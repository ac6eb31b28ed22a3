package workshop;

import bench.report.Excerpt;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;

/** Creates this package's errors. Their messages quote paths, so control characters are escaped. */
final class Errors {
    private Errors() {}

    static UserError usage(String message) {
        return new UserError(Excerpt.escaped(message), ExitCodes.USAGE);
    }

    static UserError input(String message) {
        return new UserError(Excerpt.escaped(message), ExitCodes.NO_INPUT);
    }

    /** @param action what failed, such as "cannot save progress.json" */
    static UserError output(String action, IOException cause) {
        return new UserError(Excerpt.escaped(action + ": " + UserError.reason(cause)), ExitCodes.IO_ERROR);
    }
}
