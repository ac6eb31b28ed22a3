package cli;

import bench.support.ExitCodes;
import bench.support.LastWords;
import bench.support.UserError;
import broker.check.BrokerProgram;
import broker.check.DurabilityRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of a {@link DurabilityRun}. */
@Command(
        name = "durability",
        description = "Appends records to three brokers of stage 7, kills each broker in turn, and checks that no"
                + " acknowledged record is lost or duplicated.",
        exitCodeList = {
            "0:every record was read back exactly once",
            "1:a record was lost, duplicated or damaged, or a broker failed",
            "64:bad command line",
            "69:the broker could not be built"
        })
final class DurabilityCommand extends Verb {
    @Option(
            names = "--records",
            paramLabel = "N",
            description = "Number of 100-byte records to append. Default: ${DEFAULT-VALUE}.")
    private int records = 1_000_000;

    @Override
    public Integer call() {
        UserError.unlessBetween("--records", records, DurabilityRun.MIN_RECORDS, DurabilityRun.MAX_RECORDS);
        var program = BrokerProgram.build();
        // Ctrl-C kills the brokers, which ends the run. The JVM waits until the run has deleted their data.
        try (var _ = new LastWords(() -> {})) {
            boolean passed = DurabilityRun.passes(program, records, line -> {
                out().println(line);
                out().flush();
            });
            return passed ? ExitCodes.PASS : ExitCodes.FAIL;
        }
    }
}
