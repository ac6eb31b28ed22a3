//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8b.java
//MAIN FixedLeaderNode

import node.RpcError;

/** Linearizable without any replication: n0 keeps the data, and the other nodes forward to it. */
final class FixedLeaderNode extends ReplicationNode {
    FixedLeaderNode() {
        whenInitialised(() -> {
            leader = nodes().getFirst();
            role = leader.equals(id()) ? Role.LEADER : Role.FOLLOWER;
        });
    }

    @Override
    void startElection() {}

    @Override
    void sendHeartbeat(String peer) {}

    @Override
    Result propose(Command command) {
        sessions.applyOnce(command, stateMachine::apply);
        return sessions.resultOf(command).orElseThrow(() -> new RpcError(RpcError.TIMEOUT, "a late copy"));
    }

    @Override
    void main() {
        serve();
    }
}
