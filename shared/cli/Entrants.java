package cli;

import bench.check.Target;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import bench.task.Task;
import cli.NodeNames.Kind;
import cli.NodeNames.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import score.Entrant;

/** Prepares the nodes of a command line for {@code score}. A file without a stage takes that of the others. */
record Entrants(NodeNames names) {
    private static final String MISUSE =
            "--compare takes two different solutions, as in --compare first,src/Stage3d.java";

    List<Entrant> listed(List<String> words) throws SourceProblem {
        return of(names.list(words));
    }

    /** @param stageWords the stage as which to judge files and kept versions, or nothing */
    List<Entrant> compared(List<String> pair, List<String> stageWords) throws SourceProblem {
        if (pair.size() != 2) {
            throw new UserError(MISUSE);
        }
        Optional<Stage> given = stageWords.size() == 1 ? Stage.find(stageWords.getFirst()) : Optional.empty();
        List<String> context = Stream.concat(stageWords.stream(), pair.stream()).toList();
        List<Entrant> both = of(pair.stream()
                .map(word -> names.one(word, context))
                .map(node -> given.isPresent() && isUsers(node)
                        ? new Named(node.kind(), node.target().as(given.get()))
                        : node)
                .toList());
        Entrant before = both.getFirst();
        Entrant after = both.getLast();
        if (Entrant.isSameFile(before.file(), after.file())) {
            throw new UserError(MISUSE);
        }
        if (!haveSameTask(before.stage(), after.stage())) {
            throw new UserError("--compare needs two solutions to one task, but %s solves %s and %s solves %s"
                    .formatted(
                            pair.getFirst(),
                            before.stage().id(),
                            pair.getLast(),
                            after.stage().id()));
        }
        if (!stageWords.isEmpty()
                && given.filter(stage -> haveSameTask(stage, after.stage())).isEmpty()) {
            throw new UserError("--compare already selects the stage: leave out " + String.join(" ", stageWords));
        }
        return List.of(before.as(after.stage()), after);
    }

    private static boolean haveSameTask(Stage one, Stage other) {
        return one.runs().equals(other.runs())
                && one.task().map(Task::rules).equals(other.task().map(Task::rules));
    }

    private static boolean isUsers(Named node) {
        return node.kind() == Kind.FILE || node.kind() == Kind.KEPT_VERSION;
    }

    private static List<Entrant> of(List<Named> nodes) throws SourceProblem {
        var entrants = new ArrayList<Entrant>();
        for (int i = 0; i < nodes.size(); i++) {
            List<Named> nearestFirst = new ArrayList<>(nodes.subList(0, i + 1).reversed());
            nearestFirst.addAll(nodes.subList(i, nodes.size()));
            Target target = nodes.get(i).target();
            Stage stage = nearestFirst.stream()
                    .flatMap(node -> node.target().stage().stream())
                    .findFirst()
                    .orElseThrow(() -> new UserError(target.file() + ": cannot tell which stage this file solves. Name"
                            + " the stage first, as in: score 3c "
                            + Shell.quoted(target.file().toString())
                            + ". To put another protocol under load, see docs/testing.adoc."));
            entrants.add(entrant(nodes.get(i), stage));
        }
        return withDistinctNames(entrants);
    }

    /** A gallery node, and a design as another stage, are measured as a user's file is, because no header vouches. */
    private static Entrant entrant(Named node, Stage stage) throws SourceProblem {
        Target target = node.target();
        List<Entrant> ofCourse = isUsers(node) ? List.of() : Entrant.of(stage, Repository.root());
        return ofCourse.stream()
                .filter(known -> Entrant.isSameFile(known.file(), target.file()))
                .findFirst()
                .orElseGet(() -> Entrant.ofUser(target.name(), stage, target.file()));
    }

    /** Two files with one name are told apart by their paths. */
    private static List<Entrant> withDistinctNames(List<Entrant> entrants) {
        return entrants.stream()
                .map(entrant -> {
                    boolean isAmbiguous = entrants.stream()
                            .anyMatch(other -> other.name().equals(entrant.name())
                                    && other.stage().equals(entrant.stage())
                                    && !other.file().equals(entrant.file()));
                    return isAmbiguous && entrant.isUsers()
                            ? entrant.named(entrant.file().toString())
                            : entrant;
                })
                .toList();
    }
}
