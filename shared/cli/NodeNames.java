package cli;

import bench.check.Target;
import bench.run.Stage;
import bench.support.Repository;
import bench.support.Spelling;
import bench.support.UserError;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import score.Entrant;
import workshop.Design;
import workshop.KeptVersion;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.sandbox.Sandbox;

/**
 * Turns the words of a command line into nodes, for every verb. A word is a stage ({@code 3c}, for its solution), a
 * kept version ({@code first}), a file, or one of the course's designs ({@code 3d-tree4}), in that order of precedence.
 */
final class NodeNames {
    /** What a word has turned out to be. */
    enum Kind {
        STAGE,
        KEPT_VERSION,
        FILE,
        DESIGN
    }

    record Named(Kind kind, Target target) {}

    private final Supplier<List<Target>> keptVersions;
    private final Supplier<Optional<Path>> workspaceFolder;

    /** Each supplier is asked only for a word that needs it, because reading a workspace takes time. */
    NodeNames(Supplier<List<Target>> keptVersions, Supplier<Optional<Path>> workspaceFolder) {
        this.keptVersions = keptVersions;
        this.workspaceFolder = workspaceFolder;
    }

    /** Knows the kept versions of the workspace around the working directory. A sandbox shows no workspace. */
    static NodeNames here() {
        return in(() -> Sandbox.isInside() ? Optional.empty() : Workspace.find(Catalog.read(Repository.root())));
    }

    static NodeNames in(Supplier<Optional<Workspace>> workspace) {
        return new NodeNames(
                () -> workspace.get().map(NodeNames::keptIn).orElse(List.of()),
                () -> workspace.get().map(Workspace::folder));
    }

    private static List<Target> keptIn(Workspace workspace) {
        return workspace.catalog().all().stream()
                .flatMap(exercise -> KeptVersion.allOf(workspace, exercise).stream()
                        .map(version -> new Target(version.name(), version.file(), Optional.of(exercise.stage()))))
                .toList();
    }

    /**
     * Replaces 8 with 8a to 8e.
     *
     * @throws UserError if such a number stands before a file, whose stage it cannot name
     */
    static List<String> withPartsOfStages(List<String> words) {
        var expanded = new ArrayList<String>();
        for (int i = 0; i < words.size(); i++) {
            List<String> parts =
                    Stage.partsOf(words.get(i)).stream().map(Stage::id).toList();
            if (!parts.isEmpty() && i + 1 < words.size() && words.get(i + 1).endsWith(".java")) {
                throw new UserError("a file solves one stage. Before " + words.get(i + 1) + ", name one of "
                        + String.join(", ", parts));
            }
            expanded.addAll(parts.isEmpty() ? List.of(words.get(i)) : parts);
        }
        return expanded;
    }

    List<Target> targets(List<String> words) {
        return list(words).stream().map(Named::target).toList();
    }

    /**
     * Returns the nodes that these words name. A stage before other nodes names their stage, and not its own solution.
     * Before one of its own designs it would say nothing, so there it is the solution.
     *
     * @throws UserError if a word names no node
     */
    List<Named> list(List<String> typed) {
        List<String> words = withPartsOfStages(typed);
        var nodes = new ArrayList<Named>();
        Optional<Stage> given = Optional.empty();
        for (String word : words) {
            List<String> context =
                    Stream.concat(given.map(Stage::id).stream(), words.stream()).toList();
            Named node = one(word, context);
            if (node.kind() == Kind.STAGE) {
                given = node.target().stage();
            } else if (node.kind() == Kind.DESIGN && node.target().stage().equals(given)) {
                given = Optional.empty();
            } else if (given.isPresent()) {
                if (nodes.getLast().kind() == Kind.STAGE) {
                    nodes.removeLast();
                }
                node = new Named(node.kind(), node.target().as(given.get()));
            }
            nodes.add(node);
        }
        return nodes;
    }

    /**
     * Returns the node that one word names.
     *
     * @param context other words, the most relevant first. Their stage decides among kept versions of one name.
     */
    Named one(String word, List<String> context) {
        if (Stage.find(word).isPresent()) {
            return new Named(Kind.STAGE, Target.named(word));
        }
        return keptVersion(word, context)
                .map(version -> new Named(Kind.KEPT_VERSION, version))
                .or(() -> isPath(word) ? Optional.empty() : design(word).map(found -> new Named(Kind.DESIGN, found)))
                .orElseGet(() -> new Named(Kind.FILE, file(word)));
    }

    private static boolean isPath(String word) {
        return word.endsWith(".java")
                || word.contains("/")
                || word.contains(File.separator)
                || (!word.isBlank() && Files.exists(Path.of(word)));
    }

    /** Finds a kept version by its name, or by the path of its file or its folder. */
    private Optional<Target> keptVersion(String word, List<String> context) {
        if (word.endsWith(".java") && !word.contains("versions")) {
            return Optional.empty();
        }
        List<Target> all = keptVersions.get();
        List<Target> named = all.stream()
                .filter(version -> version.name().equals(word)
                        || Entrant.isSameFile(version.file(), Path.of(word))
                        || Entrant.isSameFile(version.file().getParent(), Path.of(word)))
                .toList();
        if (named.size() <= 1) {
            return named.stream().findFirst();
        }
        Optional<Stage> hinted = context.stream()
                .flatMap(other -> stageToldBy(other, all).stream())
                .findFirst();
        List<Target> ofStage =
                named.stream().filter(version -> version.stage().equals(hinted)).toList();
        if (ofStage.size() == 1) {
            return Optional.of(ofStage.getFirst());
        }
        List<String> folders = (ofStage.isEmpty() ? named : ofStage)
                .stream().map(version -> version.file().getParent().toString()).toList();
        throw new UserError("several exercises have a version \"" + word + "\". Name one of these instead: "
                + String.join(", ", folders));
    }

    private Optional<Stage> stageToldBy(String word, List<Target> kept) {
        boolean isAmbiguous =
                kept.stream().filter(version -> version.name().equals(word)).count() > 1;
        return isAmbiguous ? Optional.empty() : one(word, List.of()).target().stage();
    }

    private static Optional<Target> design(String word) {
        Path root = Repository.root();
        List<Design> designs = word.contains("-") ? Design.ofStageIn(word, Catalog.read(root), root) : List.of();
        if (designs.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = designs.stream().map(Design::id).toList();
        Stage stage = designs.getFirst().exercise().stage();
        if (!names.contains(word)) {
            throw unknown("stage " + stage.id() + " has no solution \"" + word + "\".", word, names);
        }
        return Optional.of(new Target(word, designs.get(names.indexOf(word)).file(), Optional.of(stage)));
    }

    private Target file(String word) {
        boolean mayBeKeptName = !isPath(word) && !word.matches("\\d\\w?|\\s*");
        List<Target> kept = mayBeKeptName ? keptVersions.get() : List.of();
        if (!kept.isEmpty()) {
            List<String> names = kept.stream().map(Target::name).toList();
            throw unknown("there is no stage, file or kept version \"" + word + "\".", word, names);
        }
        if (word.endsWith(".java") && Files.notExists(Path.of(word))) {
            inWorkspace(Path.of(word)).ifPresent(meant -> {
                throw new UserError("there is no file " + word + ". Did you mean " + meant + ", in your workspace?");
            });
        }
        return Target.named(word);
    }

    /** Finds a file that was named as from the workspace's folder, or as from the course's. */
    private Optional<Path> inWorkspace(Path file) {
        Path usual = Path.of(Workspace.DEFAULT_FOLDER);
        Path inside = file.startsWith(usual) ? usual.relativize(file) : file;
        return workspaceFolder.get().map(folder -> folder.resolve(inside)).filter(Files::isRegularFile);
    }

    private static UserError unknown(String problem, String word, List<String> known) {
        List<String> names = known.stream().distinct().toList();
        return new UserError(problem + Spelling.hint(word, names) + " Choose one of " + String.join(", ", names));
    }
}
