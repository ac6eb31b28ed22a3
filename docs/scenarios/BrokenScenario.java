package scenarios;

import java.util.stream.Stream;

/** A scenario cannot be recorded, or does not show what its captions say. */
public final class BrokenScenario extends Exception {
    private static final long serialVersionUID = 1;

    BrokenScenario(Scenario scenario, String problem, Throwable cause) {
        super(place(scenario, cause) + ": " + problem, cause);
    }

    private static String place(Scenario scenario, Throwable cause) {
        return Stream.of(cause.getStackTrace())
                .filter(frame -> frame.getClassName().equals(scenario.getClass().getName()))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst()
                .orElse(scenario.getClass().getSimpleName() + ".java");
    }
}
