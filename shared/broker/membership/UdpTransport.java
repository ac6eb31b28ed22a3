package broker.membership;

import broker.testhook.TestHook;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.core.JacksonException;

/**
 * Carries each of ScaleCube's messages in one UDP datagram. SWIM expects messages to get lost, so it needs no more.
 *
 * <p>ScaleCube's own transports have no setting for the address to bind to, and listen on every network interface.
 */
final class UdpTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(UdpTransport.class);
    private static final int MAX_DATAGRAM_BYTES = 65_535;
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(1);

    private final DatagramSocket socket;
    private final String address;
    private final Sinks.Many<Message> received = Sinks.many().multicast().directBestEffort();
    private final LongAdder sentBytes = new LongAdder();

    UdpTransport(DatagramSocket socket) {
        this.socket = socket;
        this.address = socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort();
    }

    @Override
    public String address() {
        return address;
    }

    /** The {@link Seeds} use the transport before ScaleCube starts it. */
    void startReceiving() {
        Thread.ofPlatform().name("sc-receive").daemon().start(this::receiveUntilStopped);
    }

    @Override
    public Mono<Transport> start() {
        return Mono.just(this);
    }

    @Override
    public Mono<Void> stop() {
        return Mono.fromRunnable(socket::close);
    }

    @Override
    public boolean isStopped() {
        return socket.isClosed();
    }

    @Override
    public Flux<Message> listen() {
        return received.asFlux().onBackpressureBuffer();
    }

    @Override
    public Mono<Void> send(String to, Message message) {
        return Mono.fromCallable(() -> sendNow(to, message))
                .doOnNext(sentBytes::add)
                .then();
    }

    /** Repeats the request until the reply arrives or the caller gives up, so a seed may start after its peers. */
    @Override
    public Mono<Message> requestResponse(String to, Message request) {
        Flux<Message> replies = listen().filter(reply -> request.correlationId().equals(reply.correlationId()));
        Flux<Message> sends = Flux.interval(RESEND_INTERVAL)
                .startWith(0L)
                .concatMap(attempt -> send(to, request))
                .cast(Message.class);
        return replies.mergeWith(sends).next();
    }

    long sentBytes() {
        return sentBytes.sum();
    }

    private int sendNow(String to, Message message) throws IOException {
        byte[] bytes = JsonCodec.encode(message);
        var target = new InetSocketAddress(Transport.parseHost(to), TestHook.route(Transport.parsePort(to)));
        socket.send(new DatagramPacket(bytes, bytes.length, target));
        return bytes.length;
    }

    private void receiveUntilStopped() {
        var buffer = new byte[MAX_DATAGRAM_BYTES];
        while (!socket.isClosed()) {
            var packet = new DatagramPacket(buffer, buffer.length);
            try {
                socket.receive(packet);
                JsonCodec.decode(Arrays.copyOf(buffer, packet.getLength())).ifPresent(received::tryEmitNext);
            } catch (IOException | JacksonException e) {
                LOG.debug("Ignored a datagram: {}", e.toString());
            }
        }
    }
}
