package tools.broker;

import bench.process.Children;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The payload that TCP connections have carried so far, as {@code ss} reports it.
 *
 * @param sentBytes for each end of a connection, by its local and remote address
 */
record TcpSample(Map<String, Long> sentBytes) {
    private static final Pattern SOCKET = Pattern.compile("\\d+\\s+\\d+\\s+(\\S+)\\s+(\\S+)\\s.*\\bbytes_sent:(\\d+)");

    /** Samples both ends of every connection to one of these ports on this machine. */
    static TcpSample of(List<Integer> ports) throws IOException {
        String filter = ports.stream()
                .map(port -> "sport = :" + port + " or dport = :" + port)
                .collect(Collectors.joining(" or ", "( ", " )"));
        var command =
                new ProcessBuilder("ss", "--tcp", "--info", "--numeric", "--oneline", "state", "established", filter);
        Children.Finished ss = Children.run(command.redirectErrorStream(true));
        if (ss.exitCode() != 0) {
            throw new IOException("ss failed: " + ss.output().strip());
        }
        return parse(ss.output());
    }

    private static TcpSample parse(String output) {
        var sentBytes = new HashMap<String, Long>();
        for (String line : output.lines().toList()) {
            Matcher socket = SOCKET.matcher(line);
            if (socket.lookingAt()) {
                sentBytes.put(socket.group(1) + " " + socket.group(2), Long.valueOf(socket.group(3)));
            }
        }
        return new TcpSample(sentBytes);
    }

    /** Returns the bytes sent since an earlier sample, on the connections that are still open. */
    long since(TcpSample earlier) {
        return sentBytes.entrySet().stream()
                .mapToLong(socket -> socket.getValue() - earlier.sentBytes.getOrDefault(socket.getKey(), 0L))
                .sum();
    }
}
