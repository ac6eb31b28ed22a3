package cli;

import bench.run.Strictness;
import bench.support.UserError;
import picocli.CommandLine.Option;

/** The options of {@code check} and {@code judge} that decide which anomalies fail a run. */
final class StrictnessOptions {
    @Option(
            names = "--strict",
            description = "If no stage is named: also fail a run for a probable bug, such as nodes that end with"
                    + " different values.")
    private boolean strict;

    @Option(names = "--official", description = "Do not fail a run for a violation that Maelstrom would accept.")
    private boolean official;

    Strictness level() {
        if (strict && official) {
            throw new UserError("--strict fails more runs than Maelstrom, and --official gives Maelstrom's verdict."
                    + " Use only one of them.");
        }
        if (strict) {
            return Strictness.STRICT;
        }
        return official ? Strictness.OFFICIAL : Strictness.DEFAULT;
    }

    /** Returns the option to append to a command that replays a run, with its leading space. */
    String forReplay() {
        return switch (level()) {
            case OFFICIAL -> " --official";
            case DEFAULT -> "";
            case STRICT -> " --strict";
        };
    }
}
