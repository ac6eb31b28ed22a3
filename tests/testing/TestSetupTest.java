package testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.support.ExitCodes;
import cli.Check;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import sim.runtime.NodeOutput;

/** What the tests need from their runner. The gate runs this class under Maven too. */
class TestSetupTest {
    private ExtensionContext context;

    @RegisterExtension
    final BeforeEachCallback keepContext = current -> context = current;

    @Test
    void junitHasReadItsConfiguration() {
        assertEquals(
                Optional.of("WARNING"),
                context.getConfigurationParameter("junit.platform.discovery.issue.severity.critical"));
    }

    @Test
    void whatANodePrintsIsCaptured() {
        var printed = new NodeOutput.Lines(line -> {});
        NodeOutput.into(printed, () -> System.out.println("from a node"));
        assertTrue(printed.hasStdout());
    }

    @Test
    void theJudgeFindsTheCourseAndCompilesANode() {
        Check.line("check 1 --seeds 1").exitsWith(ExitCodes.PASS);
    }
}
