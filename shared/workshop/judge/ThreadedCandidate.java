package workshop.judge;

import bench.backend.WireListener;
import bench.check.NodeCheck;
import bench.check.ProcessRunner;
import bench.check.Target;
import bench.launch.Executable;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A Java node with threads of its own, which the simulator cannot run. */
final class ThreadedCandidate extends ProcessCandidate {
    private final NodeSource source;
    private final OwnThreads threads;

    ThreadedCandidate(Target target, Submission submission, OwnThreads threads) {
        super(target, submission.options());
        this.source = submission.source();
        this.threads = threads;
    }

    @Override
    public Optional<OwnThreads> ownThreads() {
        return Optional.of(threads);
    }

    @Override
    public NodeCheck build() throws SourceProblem {
        Path script = Target.executableOf(source.file()).toAbsolutePath();
        try {
            Executable.make(source, script);
        } catch (IOException e) {
            throw new SourceProblem(script + " cannot be built: " + UserError.reason(e));
        }
        List<String> command = List.of(script.toString());
        return check(new ProcessRunner(command, source.hazardsAsProcess(), Optional::empty, _ -> WireListener.NONE));
    }

    @Override
    public String words() {
        return target().words();
    }
}
