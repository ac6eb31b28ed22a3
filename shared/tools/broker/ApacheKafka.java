package tools.broker;

import static tools.broker.LogService.BROKERS;
import static tools.broker.LogService.HEAP_MEGABYTES;
import static tools.broker.LogService.PARTITIONS;
import static tools.broker.LogService.PATIENCE;
import static tools.broker.LogService.RETENTION_BYTES;
import static tools.broker.LogService.TOPIC;

import bench.process.Children;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

/** Three Apache Kafka processes on the loopback interface. Each is both a broker and a KRaft controller. */
final class ApacheKafka implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int LINES_IN_ERROR = 10;

    /** Whether a replica calls fsync for each write, as our broker does, or leaves that to the operating system. */
    enum Flush {
        EACH_WRITE,
        DEFAULT
    }

    private record Server(int id, int port, int controllerPort, Path folder) {
        Path configuration() {
            return folder.resolve("server.properties");
        }

        Path log() {
            return folder.resolve("server.log");
        }
    }

    private final List<Server> servers;
    private final List<Process> processes = new ArrayList<>();
    private final Admin admin;

    private ApacheKafka(List<Server> servers) {
        this.servers = servers;
        this.admin = KafkaClients.admin(bootstrapServers());
    }

    static String version() throws IOException {
        try (InputStream file = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            var properties = new Properties();
            properties.load(file);
            return properties.getProperty("version");
        }
    }

    /** Starts the servers with their data in {@code folder}, and creates the topic. */
    static ApacheKafka start(Path folder, Flush flush) throws IOException, InterruptedException {
        var cluster = new ApacheKafka(plan(folder));
        try {
            String clusterId = Uuid.randomUuid().toString();
            for (Server server : cluster.servers) {
                cluster.format(server, clusterId);
            }
            for (Server server : cluster.servers) {
                cluster.launch(server);
            }
            cluster.createTopic(flush);
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Keeps each free port open until all are chosen, so that they differ. */
    private static List<Server> plan(Path folder) throws IOException {
        var sockets = new ArrayList<ServerSocket>();
        try {
            while (sockets.size() < 2 * BROKERS) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
            }
            return IntStream.range(0, BROKERS)
                    .mapToObj(id -> new Server(
                            id,
                            sockets.get(id).getLocalPort(),
                            sockets.get(BROKERS + id).getLocalPort(),
                            folder.resolve("kafka-" + id).toAbsolutePath()))
                    .toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    String bootstrapServers() {
        return servers.stream().map(server -> HOST + ":" + server.port()).collect(Collectors.joining(","));
    }

    private Properties configuration(Server server) {
        String voters = servers.stream()
                .map(voter -> voter.id() + "@" + HOST + ":" + voter.controllerPort())
                .collect(Collectors.joining(","));
        String listeners =
                "PLAINTEXT://" + HOST + ":" + server.port() + ",CONTROLLER://" + HOST + ":" + server.controllerPort();
        var properties = new Properties();
        properties.setProperty("process.roles", "broker,controller");
        properties.setProperty("node.id", String.valueOf(server.id()));
        properties.setProperty("controller.quorum.voters", voters);
        properties.setProperty("controller.listener.names", "CONTROLLER");
        properties.setProperty("listeners", listeners);
        properties.setProperty("log.dirs", server.folder().resolve("data").toString());
        // The topic is not compacted, and by default this buffer would take a quarter of the heap.
        properties.setProperty("log.cleaner.dedupe.buffer.size", String.valueOf(4 << 20));
        properties.setProperty("log.retention.check.interval.ms", "10000");
        return properties;
    }

    private void format(Server server, String clusterId) throws IOException {
        Files.createDirectories(server.folder());
        try (OutputStream file = Files.newOutputStream(server.configuration())) {
            configuration(server).store(file, null);
        }
        Children.Finished tool = Children.run(new ProcessBuilder(
                        Children.java().toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "kafka.tools.StorageTool",
                        "format",
                        "--cluster-id=" + clusterId,
                        "--config=" + server.configuration())
                .redirectErrorStream(true));
        if (tool.exitCode() != 0) {
            throw new IOException("Kafka could not format " + server.folder() + ":\n" + tool.output());
        }
    }

    /** The collector's options are those of Kafka's own start script. */
    private void launch(Server server) throws IOException {
        var command = new ProcessBuilder(
                Children.java().toString(),
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-XX:+UseG1GC",
                "-XX:MaxGCPauseMillis=20",
                "-XX:InitiatingHeapOccupancyPercent=35",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                "kafka.Kafka",
                server.configuration().toString());
        processes.add(Children.start(
                command.redirectErrorStream(true).redirectOutput(server.log().toFile())));
    }

    /** Kafka refuses a topic with three replicas until three brokers have registered. */
    private void createTopic(Flush flush) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (await(admin.describeCluster().nodes()).size() < BROKERS) {
            if (System.nanoTime() > deadline) {
                throw new IOException("Kafka's brokers did not all start" + lastOutput());
            }
            Thread.sleep(Duration.ofMillis(200));
        }
        var settings = new HashMap<String, String>();
        settings.put("min.insync.replicas", "2");
        // The same retention as for stage 7, enforced soon enough to bound the disk space.
        settings.put("retention.bytes", String.valueOf(RETENTION_BYTES));
        settings.put("segment.bytes", String.valueOf(128 << 20));
        settings.put("file.delete.delay.ms", "1000");
        if (flush == Flush.EACH_WRITE) {
            settings.put("flush.messages", "1");
        }
        var topic = new NewTopic(TOPIC, PARTITIONS, (short) BROKERS).configs(settings);
        await(admin.createTopics(List.of(topic)).all());
    }

    private <T> T await(Future<T> result) throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException("Kafka reported " + e.getCause() + lastOutput(), e);
        }
    }

    private String lastOutput() throws IOException {
        var text = new StringBuilder();
        for (Server server : servers) {
            List<String> lines = Files.readAllLines(server.log(), StandardCharsets.ISO_8859_1);
            for (String line : lines.subList(Math.max(0, lines.size() - LINES_IN_ERROR), lines.size())) {
                text.append("\n  server ").append(server.id()).append(": ").append(line);
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        Children.kill(processes);
    }
}
