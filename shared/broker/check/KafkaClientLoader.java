package broker.check;

import bench.process.Children;
import bench.process.Launcher;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds and loads the client that uses Kafka's library, so that no other check has to download that library. */
final class KafkaClientLoader implements Clients.Factory {
    private static final String SCRIPT = "shared/broker/kafkaclient/KafkaLogClient.java";
    private static final String CLASS = "broker.kafkaclient.KafkaLogClient";

    private final ClassLoader loader;

    KafkaClientLoader() {
        try {
            var urls = new ArrayList<URL>();
            for (String entry : classPath().split(File.pathSeparator)) {
                urls.add(Path.of(entry).toUri().toURL());
            }
            loader = new URLClassLoader(urls.toArray(URL[]::new), LogClient.class.getClassLoader());
        } catch (IOException e) {
            Children.requireToLive();
            throw new UserError(SCRIPT + " could not be built: " + UserError.reason(e), ExitCodes.UNAVAILABLE);
        }
    }

    /** The script prints its own class path. */
    private static String classPath() throws IOException {
        Path root = Repository.root().toAbsolutePath();
        ProcessBuilder script =
                new Launcher(root).builder("run", root.resolve(SCRIPT).toString());
        List<String> lines = Children.run(script).output().lines().toList();
        if (lines.isEmpty()) {
            throw new IOException("see the launcher's message above");
        }
        return lines.getLast();
    }

    /** A Kafka client finds the leaders itself, so one serves for all brokers. */
    @Override
    public Clients connect(LocalCluster cluster) {
        LogClient client = create(cluster.bootstrapServers());
        return Clients.of(cluster, _ -> client);
    }

    @Override
    public Optional<LogClient> bootstrapAt(BrokerProcess first) {
        return Optional.of(create(Ports.LOOPBACK + ":" + first.ports().kafka()));
    }

    private LogClient create(String servers) {
        try {
            return loader.loadClass(CLASS)
                    .asSubclass(LogClient.class)
                    .getConstructor(String.class)
                    .newInstance(servers);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + CLASS, e);
        }
    }
}
