package tools.broker;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a broker's thread works on, judging by its name. Linux keeps only the first 15 characters of a name. */
enum Activity {
    /** ScaleCube's timers and its socket, which also spread and fetch the members' metadata. */
    GOSSIP("sc-.*|parallel-.*"),
    /** Measuring the broker's load, and handing its metadata to ScaleCube. */
    METADATA("metadata-timer"),
    /** Planning and carrying out moves of replicas and leaders. */
    BACKGROUND("broker-core"),
    /** Ratis and its gRPC transport. The metadata group and the partitions share these threads. */
    RAFT("n\\d+_.*|grpc-.*|timer\\d+|JvmPauseMonitor"),
    /** The just-in-time compilers, which are still busy minutes after the start. */
    COMPILER("C[12] CompilerThre"),
    /** The garbage collector, the HTTP server, and any thread that has ended. */
    OTHER(".*");

    private final Pattern threadNames;

    Activity(String threadNames) {
        this.threadNames = Pattern.compile(threadNames, Pattern.DOTALL);
    }

    static Activity of(String threadName) {
        return Stream.of(values())
                .filter(activity -> activity.threadNames.matcher(threadName).matches())
                .findFirst()
                .orElseThrow();
    }
}
