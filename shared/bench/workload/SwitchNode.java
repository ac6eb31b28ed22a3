package bench.workload;

/** Makes a node's clients send their later requests to another node. */
public record SwitchNode(String to) implements AdminAction {
    @Override
    public AdminAction perform(Administrator admin, String server) {
        admin.moveClients(server, to);
        return this;
    }
}
