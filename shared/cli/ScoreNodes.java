package cli;

import bench.check.ProcessRunner;
import bench.check.Subject;
import bench.check.Target;
import bench.run.ProcessFaults;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import score.Entrant;
import score.NodeBuilder;

/**
 * Builds nodes as {@code check} does: for the simulator, unless they are programs or have threads of their own.
 *
 * @param asProcesses whether every node runs as processes
 * @param programArguments are passed to each node that is a program
 */
record ScoreNodes(boolean asProcesses, List<String> programArguments) implements NodeBuilder {
    @Override
    public Subject build(Entrant entrant) throws SourceProblem {
        Target target = entrant.target();
        if (entrant.isSource() && !asProcesses) {
            NodeSource source = NodeSource.read(entrant.file());
            if (!entrant.isUsers() || OwnThreads.in(source).isEmpty()) {
                return Subject.simulated(target, source);
            }
        }
        try {
            entrant.trials(List.of()).forEach(trial -> ProcessFaults.restrict(trial, entrant.options()));
        } catch (IllegalArgumentException e) {
            throw new UserError(entrant.file() + " runs as processes, but " + e.getMessage());
        }
        var command = new ArrayList<>(BinCommand.command(entrant.file()));
        if (!entrant.isSource()) {
            command.addAll(programArguments);
        }
        return new Subject(target, ProcessRunner.of(command, List.of(), Optional::empty, entrant.trials(List.of())));
    }
}
