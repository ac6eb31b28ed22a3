package bench.workload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import node.Request;

/** What an {@link AdminAction} can do to a cluster, whether its nodes are simulated or processes. */
public interface Administrator {
    /** A node with this label need not serve its clients, because it may have been removed already. */
    String LEAVING = "leaving";

    /** The same for a node that stays, but depends on retired ones. The workload must judge its progress itself. */
    String EXCUSED = "excused";

    /**
     * Sends a request, and waits for the reply for five seconds, or longer if a stress run has patient clients.
     *
     * @throws node.RpcError if the node replies with an error, or not in time
     */
    <M extends Record & Request<R>, R extends Record> R request(String node, M request);

    /** Sends a request, and ignores its reply. */
    <M extends Record & Request<R>, R extends Record> void send(String node, M request);

    /** During the next {@code period}, each request between nodes arrives once more, {@code delay} later. */
    void duplicateRequests(Duration period, Duration delay);

    void sleep(Duration duration);

    /** Returns the nodes that the run began with, retired ones included. */
    List<String> nodes();

    /** Gives a node a label, such as its group. An empty value removes the label. */
    void label(String node, String name, String value);

    /** Starts a new node, and waits for its reply to {@code init}. If the node exists, this does nothing. */
    void add(String node);

    /** Stops a node for good. Its clients keep asking it until they are {@linkplain #moveClients moved}. */
    void retire(String node);

    /** Crashes a node, deletes its files, and restarts it. */
    void wipe(String node);

    /** Sends the later operations of one node's clients to another node, if that exists and is not retired. */
    void moveClients(String from, String to);

    /** Returns the contents of a node's files by name. */
    Map<String, byte[]> files(String node);
}
