package bench.run;

import bench.history.Installation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.engine.Engine;

/** Reads the nodes' logs during a run. It keeps the first lines and all installations, and warns of stack traces. */
final class RunLog {
    private static final int MAX_LINES = 200;
    private static final int MAX_INSTALLATIONS = 1_000_000;

    private final Engine engine;
    private final StackTraces stackTraces = new StackTraces();
    private final List<String> lines = new ArrayList<>();
    private final List<Installation> installations = new ArrayList<>();

    RunLog(Engine engine) {
        this.engine = engine;
        engine.onLog(this::read);
    }

    private void read(String id, String line) {
        if (engine.nodeIds().contains(id)) {
            stackTraces.read(id, line).forEach(engine.incidents()::warn);
        }
        int incarnation = engine.incarnation(id);
        Optional<Installation> installation =
                Installation.in(incarnation <= 1 ? id : id + " in incarnation " + incarnation, line);
        if (installation.isPresent() && installations.size() < MAX_INSTALLATIONS) {
            installations.add(installation.get());
        } else if (installation.isEmpty() && lines.size() < MAX_LINES) {
            lines.add(id + ": " + line);
        }
    }

    List<Installation> installations() {
        return installations;
    }

    /** Returns the first lines, including those that nodes have begun but not ended. */
    List<String> lines() {
        engine.flushLogs();
        return List.copyOf(lines);
    }
}
