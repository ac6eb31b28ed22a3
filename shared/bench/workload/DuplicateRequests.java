package bench.workload;

import java.time.Duration;

/** For a while, each request between nodes arrives a second time, late enough for another move to come first. */
public record DuplicateRequests() implements AdminAction {
    static final Duration PERIOD = Duration.ofMillis(500);
    static final Duration DELAY = Duration.ofMillis(1500);

    @Override
    public AdminAction perform(Administrator admin, String server) {
        admin.duplicateRequests(PERIOD, DELAY);
        return this;
    }
}
