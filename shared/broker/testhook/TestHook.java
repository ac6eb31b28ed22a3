package broker.testhook;

import broker.api.FatalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.slf4j.LoggerFactory;

/**
 * Lets {@code check 7 --faults} disturb a broker's network and disk without root. It does nothing unless the
 * environment variable {@value #VARIABLE} names a folder. Broker n0 uses these files there:
 *
 * <ul>
 *   <li>{@code n0.routes} has lines such as {@code 8947=40001}: to reach a peer's port 8947, use a proxy's port 40001.
 *   <li>While {@code n0.stall} exists, no write to a Raft log completes.
 *   <li>The broker creates {@code n0.stalled} when a write has to wait, so the judge knows that the fault took effect.
 * </ul>
 */
public final class TestHook {
    private static final String VARIABLE = "BROKER_TEST_HOOK";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private record Settings(Map<Integer, Integer> routes, Path stall, Path stalled) {}

    private static volatile Settings settings; // null while the hook is off

    private TestHook() {}

    /** Switches the hook on if the environment asks for it. Call it before the broker opens any connection. */
    public static void installIfRequested(String nodeId) throws FatalException {
        String folder = System.getenv(VARIABLE);
        if (folder == null) {
            return;
        }
        settings = new Settings(
                readRoutes(Path.of(folder, nodeId + ".routes")),
                Path.of(folder, nodeId + ".stall"),
                Path.of(folder, nodeId + ".stalled"));
        RaftRouting.install(TestHook::route);
        LoggerFactory.getLogger(TestHook.class).warn("{} is set, so {} controls injected faults.", VARIABLE, folder);
    }

    private static Map<Integer, Integer> readRoutes(Path file) throws FatalException {
        try (var reader = Files.newBufferedReader(file)) {
            var lines = new Properties();
            lines.load(reader);
            var routes = new HashMap<Integer, Integer>();
            for (String port : lines.stringPropertyNames()) {
                routes.put(Integer.valueOf(port), Integer.valueOf(lines.getProperty(port)));
            }
            return Map.copyOf(routes);
        } catch (IOException | IllegalArgumentException e) {
            throw new FatalException(
                    "Cannot read lines of PORT=PORT from " + file + ". Unset " + VARIABLE + ", which is for tests.", e);
        }
    }

    /** Returns the port to use in order to reach a peer's {@code port}. */
    public static int route(int port) {
        return settings == null ? port : settings.routes().getOrDefault(port, port);
    }

    /** Returns the URL to use in order to reach a peer at {@code http://HOST:PORT}. */
    public static String route(String url) {
        if (settings == null) {
            return url;
        }
        URI peer = URI.create(url);
        return "http://" + peer.getHost() + ":" + route(peer.getPort());
    }

    /** Blocks for as long as the disk is stalled. */
    public static void awaitDisk() {
        if (settings == null || !Files.exists(settings.stall())) {
            return;
        }
        try {
            Files.writeString(settings.stalled(), "");
            while (Files.exists(settings.stall())) {
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
