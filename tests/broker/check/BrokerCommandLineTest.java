package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.support.ExitCodes;
import cli.Check;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes are refused before any broker is built or started. */
@DisabledOnOs(OS.WINDOWS)
final class BrokerCommandLineTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        check 7 --faults kill,clock             | stage 7 has no fault 'clock'. Use all, or
        check 7 --faults=                       | stage 7 has no fault ''
        check 7 --nemesis partition             | --nemesis does not apply to stage 7
        check 7 --node-count 5                  | --node-count does not apply to stage 7
        check 7 -w echo                         | --workload does not apply to stage 7
        check 7 --search                        | --search does not apply to stage 7
        check 7 --processes                     | --processes does not apply to stage 7
        check 7 --client grpc                   | it must be http or kafka
        check 5c --client kafka                 | --client applies only to stage 7
        check 5c 7                              | Check it alone
        check 7 --time-limit 0                  | --time-limit is 0.0
        check 7 --seeds 2 --history h.edn       | --history writes a single run
        bin 7                                   | stage 7 is a broker
        durability --records 5                  | --records is 5
        cluster --profile loud                  | it must be chatty or calm
        cluster --port 65535                    | --port is 65535
        cluster --port 8946                     | the same port
        """)
    void aMistakeGetsOneMessage(String commandLine, String message) {
        var check = Check.run(commandLine.split(" "));
        assertEquals(ExitCodes.USAGE, check.exit(), check::toString);
        assertTrue(check.err().contains(message), check::toString);
        assertEquals(1, check.err().lines().count(), check::toString);
    }

    @Test
    void aPortInUseIsNamed() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getByName(Ports.LOOPBACK))) {
            int clusterPort = Ports.free(List.of()).cluster();
            var check = Check.run("cluster", "--port=" + taken.getLocalPort(), "--cluster-port=" + clusterPort);
            assertEquals(ExitCodes.UNAVAILABLE, check.exit(), check::toString);
            assertTrue(check.err().startsWith("port " + taken.getLocalPort() + " on 127.0.0.1"), check::toString);
        }
    }
}
