package workshop.play;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A node's source file, and the latest version of it that could run. */
final class LiveSource {
    private final Path file;
    private final Optional<ServiceFiles> serviceFiles;
    private Optional<LoadedService> service = Optional.empty();
    private List<NodeSource> sources = List.of();
    private Optional<Nodes> nodes = Optional.empty();
    private NodeSource running;
    private Optional<String> problem = Optional.empty();

    /** @param serviceFiles is empty unless the file has a replicated service */
    LiveSource(Path file, Optional<ServiceFiles> serviceFiles) {
        this.file = file;
        this.serviceFiles = serviceFiles;
    }

    /** Compiles the file if it, or one that it names in {@code //SOURCES}, has changed. Returns whether one has. */
    boolean refresh() {
        List<NodeSource> sourcesBefore = sources;
        Optional<String> problemBefore = problem;
        try {
            sources = List.of();
            sources = read();
            if (!sources.equals(sourcesBefore)) {
                load();
                running = sources.getFirst();
                problem = Optional.empty();
            }
        } catch (SourceProblem e) {
            problem = Optional.of(e.getMessage());
        }
        return !sources.equals(sourcesBefore) || !problem.equals(problemBefore);
    }

    private void load() throws SourceProblem {
        if (serviceFiles.isPresent()) {
            service = Optional.of(LoadedService.of(sources));
            nodes = service.map(LoadedService::nodes);
        } else {
            nodes = Optional.of(sources.getFirst().load());
        }
    }

    private List<NodeSource> read() throws SourceProblem {
        if (serviceFiles.isPresent()) {
            return serviceFiles.get().read(file);
        }
        var all = new ArrayList<>(List.of(NodeSource.read(file)));
        all.addAll(all.getFirst().companions());
        return all;
    }

    Path file() {
        return file;
    }

    String name() {
        return String.valueOf(file.getFileName());
    }

    /** Returns the version that {@link #nodes} were compiled from. */
    NodeSource running() {
        return running;
    }

    Optional<Nodes> nodes() {
        return nodes;
    }

    Optional<LoadedService> service() {
        return service;
    }

    /** Returns why the file cannot run as it is now. */
    Optional<String> problem() {
        return problem;
    }
}
