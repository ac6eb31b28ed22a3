package broker.testhook;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/**
 * Sends Ratis's connections to other ports. Ratis ignores proxy settings, and stores its peers' addresses in the log,
 * so this takes the place of gRPC's DNS lookup instead.
 */
final class RaftRouting extends NameResolverProvider {
    private static final int HIGHEST_PRIORITY = 10;

    private final IntUnaryOperator route;

    private RaftRouting(IntUnaryOperator route) {
        this.route = route;
    }

    static void install(IntUnaryOperator route) {
        NameResolverRegistry.getDefaultRegistry().register(new RaftRouting(route));
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return HIGHEST_PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return "routed";
    }

    /** The target has the form {@code routed:///HOST:PORT}. */
    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        URI peer = URI.create("/" + target.getPath());
        var proxy = new InetSocketAddress(peer.getHost(), route.applyAsInt(peer.getPort()));
        return new NameResolver() {
            @Override
            public String getServiceAuthority() {
                return peer.getAuthority();
            }

            @Override
            public void start(Listener2 listener) {
                listener.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(List.of(new EquivalentAddressGroup(proxy))))
                        .build());
            }

            @Override
            public void shutdown() {}
        };
    }
}
