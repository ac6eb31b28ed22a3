package sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import org.junit.jupiter.api.Test;
import testing.FullRun;

/** {@code --disk-quota}, with a node that appends every value to a file. */
class DiskQuotaTest {
    private static final String NODE = "tests/sim/nodes/3a-on-disk.java";
    private static final String FAILURE = "n0 filled its disk: its files hold more than the quota of 1 KiB";

    private static Check withQuota(String kib) {
        return Check.run(
                "check", NODE, "--rate", "500", "--time-limit", "5", "--seed", "1", "--disk-quota", kib, "--strict");
    }

    private static void assertOneFailure(Check check) {
        assertEquals(1, check.exit(), check::toString);
        assertEquals(
                1, check.out().lines().filter(line -> line.contains(FAILURE)).count(), check::toString);
    }

    @Test
    void aNodeWithinItsQuotaPasses() {
        Check check = withQuota("64");
        assertEquals(0, check.exit(), check::toString);
    }

    @Test
    void aFullDiskFailsTheRunAtTheLineThatWrote() {
        Check check = withQuota("1");
        assertOneFailure(check);
        assertTrue(check.out().contains("at 3a-on-disk.java:"), check::toString);
    }

    @Test
    @FullRun
    void aProcessHasAQuotaToo() {
        assertOneFailure(Check.run(
                "check",
                NODE,
                "--processes",
                "--seed",
                "1",
                "--rate",
                "500",
                "--time-limit",
                "60",
                "--disk-quota",
                "1"));
    }
}
