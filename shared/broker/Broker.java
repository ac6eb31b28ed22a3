package broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.BrokerCore;
import broker.api.FatalException;
import broker.api.Heap;
import broker.core.Export;
import broker.core.RaftBroker;
import broker.http.HttpServer;
import broker.kafka.KafkaServer;
import broker.membership.Membership;
import broker.testhook.TestHook;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.lang.management.ManagementFactory;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a broker's parts: the {@link BrokerCore} stores and replicates records, the {@link Membership}
 * knows which brokers are alive, and the {@link HttpServer} and the {@link KafkaServer} serve clients.
 */
public final class Broker {
    private static final int EXIT_FAILED = 1;
    private static final int CONNECTION_BACKLOG = 1024;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private Broker() {}

    public static void main(String[] args) {
        run(args, UnaryOperator.identity());
    }

    /** Returns once the broker is ready. Tests use {@code decorate} to plant a bug in front of the core. */
    public static void run(String[] args, UnaryOperator<BrokerCore> decorate) {
        Options options = Options.parseOrExit(args);
        Logging.configure(options.verbose);
        if (options.export != null) {
            export(options.export);
            return;
        }
        requireMinimumHeap();
        Thread.setDefaultUncaughtExceptionHandler(Broker::exitIfOutOfMemory);
        if (options.exitWithStdin) {
            Thread.ofPlatform().name("stdin-watcher").daemon().start(Broker::exitWhenStdinCloses);
        }
        try {
            requireFlagsToSuitDirectory(options);
            TestHook.installIfRequested(options.nodeId);
            start(options, decorate);
            System.out.println(options.nodeId + " is ready at " + options.url());
            RaftBroker.endFounding(options.directory());
        } catch (IOException e) {
            fail(e);
        } catch (RuntimeException e) {
            // The libraries' threads would keep a half-started broker alive.
            e.printStackTrace();
            Runtime.getRuntime().halt(EXIT_FAILED);
        }
    }

    /**
     * A broker that has lost its directory looks just like a new one, so only the operator can say that it is to found
     * a cluster. Refusing that flag on a used directory keeps it out of the command that restarts the broker.
     * Until the ready line, the operator cannot tell whether a founder has used its directory, so it may have the flag.
     */
    private static void requireFlagsToSuitDirectory(Options options) throws IOException {
        boolean hasData = RaftBroker.hasData(options.directory());
        if (hasData && options.newCluster && !RaftBroker.isFounding(options.directory())) {
            throw new FatalException("The data directory " + options.directory() + " already belongs to a cluster."
                    + " To restart this broker, leave out --new-cluster. To found a cluster, use an empty --data-dir.");
        }
        if (!hasData && !options.newCluster && options.otherSeeds().isEmpty()) {
            throw new FatalException("""
                This broker has no data in %s, and no other broker to join.
                To join a cluster, or to rejoin it after losing the data, name another broker's --cluster-port:
                  %2$s --seeds HOST:PORT
                To found a new cluster:
                  %2$s --new-cluster\
                """.formatted(options.directory(), options.command()));
        }
    }

    /** Some collectors report less than was asked for as {@code Runtime.maxMemory}, so read the option. */
    private static void requireMinimumHeap() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        long megabytes = Long.parseLong(jvm.getVMOption("MaxHeapSize").getValue()) >> 20;
        if (megabytes < Heap.MIN_MEGABYTES) {
            fail(new FatalException("The heap has " + megabytes + " MB, but a broker needs " + Heap.MIN_MEGABYTES
                    + ". Set JAVA_TOOL_OPTIONS=-Xmx" + Heap.MIN_MEGABYTES + "m, or more."));
        }
    }

    /** The JVM itself exits when the heap is full, by an option in 7.java. That does not cover threads and buffers. */
    private static void exitIfOutOfMemory(Thread thread, Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            fail(new FatalException("The broker is out of memory (" + failure.getMessage()
                    + "). Nothing acknowledged is lost. Give it more memory, and start it again."));
        }
        LoggerFactory.getLogger(Broker.class).error("The thread {} has failed.", thread.getName(), failure);
    }

    private static void export(Path dataDirectory) {
        // System.out would hide a failed write, and use the locale's encoding.
        var stdout = new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), UTF_8);
        try {
            Export.write(dataDirectory, new BufferedWriter(stdout));
        } catch (FatalException e) {
            fail(e);
        } catch (IOException e) {
            fail(new FatalException("The export of " + dataDirectory + " broke off (" + e
                    + "). Check that the directory can be read and the output can be written."));
        }
    }

    private static void start(Options options, UnaryOperator<BrokerCore> decorate) throws IOException {
        // Try the ports first, so that one in use leaves the data directory untouched.
        bindHttp(options).close();
        if (options.kafkaPort().isPresent()) {
            bindKafka(options).orElseThrow().close();
        }
        DatagramSocket gossipSocket = bindGossip(options);

        var membership = new Membership(gossipSocket, options.url(), options.kafkaAddress(), options.profile);
        BrokerCore core = decorate.apply(RaftBroker.start(options.coreConfig(), membership, Broker::fail));
        membership.join(seeds(options, core), () -> core.status().self(), Broker::fail);
        if (!options.otherSeeds().isEmpty() && core.knownRaftAddresses().isEmpty()) {
            LoggerFactory.getLogger(Broker.class)
                    .info(
                            "Looking for a cluster to join at {}. A seed is another broker's --cluster-port.",
                            options.otherSeeds());
        }
        // Listen only after recovery. A refused client asks another broker, but an accepted one would wait.
        var http = new HttpServer(bindHttp(options), core, membership);
        Optional<KafkaServer> kafka =
                bindKafka(options).map(socket -> new KafkaServer(socket, core, membership, http::countAcknowledged));

        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(http, kafka, membership, core), "shutdown"));
    }

    /** A restarted broker also contacts the brokers that it remembers. The first of a cluster has no other seeds. */
    private static List<String> seeds(Options options, BrokerCore core) throws FatalException {
        var seeds = new ArrayList<>(options.otherSeeds());
        for (String raftAddress : core.knownRaftAddresses()) {
            String[] hostAndPort = raftAddress.split(":");
            seeds.add(hostAndPort[0] + ":" + (Integer.parseInt(hostAndPort[1]) - Options.RAFT_PORT_OFFSET));
        }
        if (seeds.isEmpty()) {
            throw new FatalException(
                    "The broker in " + options.directory() + " was stopped while it joined its cluster,"
                            + " and knows no other broker yet. Start it with --seeds again.");
        }
        return seeds;
    }

    private static ServerSocketChannel bindHttp(Options options) throws IOException {
        return bindTcp(options, options.port, "HTTP", "--port");
    }

    private static Optional<ServerSocketChannel> bindKafka(Options options) throws IOException {
        if (options.kafkaPort().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(bindTcp(options, options.kafkaPort().getAsInt(), "Kafka clients", "--kafka-port"));
    }

    private static ServerSocketChannel bindTcp(Options options, int port, String what, String flag) throws IOException {
        var address = new InetSocketAddress(options.address, port);
        try {
            return ServerSocketChannel.open().bind(address, CONNECTION_BACKLOG);
        } catch (BindException e) {
            throw cannotListen(what, address, flag, e);
        }
    }

    private static DatagramSocket bindGossip(Options options) throws IOException {
        var address = new InetSocketAddress(options.address, options.clusterPort);
        try {
            return new DatagramSocket(address);
        } catch (BindException e) {
            throw cannotListen("gossip", address, "--cluster-port", e);
        }
    }

    private static FatalException cannotListen(String what, InetSocketAddress address, String flag, BindException e) {
        return new FatalException(
                "Cannot listen for %s on %s:%d: %s. Stop the program that uses this port, or choose another with %s."
                        .formatted(what, address.getHostString(), address.getPort(), e.getMessage(), flag));
    }

    private static void stop(HttpServer http, Optional<KafkaServer> kafka, Membership membership, BrokerCore core) {
        // Everything acknowledged is already on disk, so it is safe to cut a slow shutdown short.
        CompletableFuture.delayedExecutor(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(EXIT_FAILED));
        kafka.ifPresent(KafkaServer::close);
        http.close();
        core.close();
        membership.close();
        LoggerFactory.getLogger(Broker.class).info("Stopped.");
    }

    /** Halts without the shutdown hook, which could write to a disk that has just failed. */
    private static void fail(IOException problem) {
        System.err.println("error: " + problem.getMessage());
        Runtime.getRuntime().halt(EXIT_FAILED);
    }

    /** The operating system closes a pipe when the process at its other end dies, even by SIGKILL. */
    private static void exitWhenStdinCloses() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("Cannot read standard input: " + e.getMessage());
        }
        System.exit(0);
    }
}
