package broker.raft;

import broker.storage.DiskReserve;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.PeerProxyMap;

/** Ratis's gRPC transport, with our {@link LogSender} at the sending end and {@link PeerRequests} at the other. */
public final class PatchedGrpc implements RpcType {
    /** The key under which the server's parameters hold its {@link RaftNode.Listener}. */
    static final String LISTENER = "broker.listener";

    static final String RESERVE = "broker.reserve";

    private static final Method RESET_BACKOFF =
            findMethod("org.apache.ratis.grpc.server.GrpcServerProtocolClient", "resetConnectBackoff");

    /** Ratis creates the transport from this name, by reflection. */
    @Override
    public String name() {
        return PatchedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
                return new LogSender(division, leader, follower);
            }

            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                var requests = new PeerRequests(
                        server,
                        parameters.get(LISTENER, RaftNode.Listener.class),
                        parameters.get(RESERVE, DiskReserve.class));
                return super.newRaftServerRpc(intercept(server, requests));
            }
        };
    }

    /** Returns the server as gRPC sees it: Raft's three requests go through {@code requests}. */
    private static RaftServer intercept(RaftServer server, PeerRequests requests) {
        InvocationHandler handler = (_, method, arguments) -> switch (method.getName()) {
            case "requestVote" -> requests.requestVote((RequestVoteRequestProto) arguments[0]);
            case "appendEntriesAsync" -> requests.appendEntries((AppendEntriesRequestProto) arguments[0]);
            case "installSnapshot" -> requests.installSnapshot((InstallSnapshotRequestProto) arguments[0]);
            default -> {
                try {
                    yield method.invoke(server, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }
        };
        Class<?>[] interfaces = {RaftServer.class};
        return (RaftServer) Proxy.newProxyInstance(RaftServer.class.getClassLoader(), interfaces, handler);
    }

    /**
     * Tries at once to connect to a peer that has been unreachable. gRPC waits up to two minutes between attempts.
     * Ratis cuts that short for a leader but not for a candidate, and the class that can do it is not public.
     */
    static void reconnect(RaftServer.Division division, RaftPeerId peer) throws IOException {
        PeerProxyMap<?> connections =
                ((GrpcServicesImpl) division.getRaftServer().getServerRpc()).getProxies();
        try {
            RESET_BACKOFF.invoke(connections.getProxy(peer));
        } catch (ReflectiveOperationException e) {
            throw new IOException(e);
        }
    }

    /** Returns a method that Ratis does not make public. */
    static Method findMethod(String className, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName(className).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This release of Ratis has no " + name, e);
        }
    }
}
