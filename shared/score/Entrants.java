package score;

import bench.check.Target;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.Shell;
import bench.support.Spelling;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the nodes that a command line names: stages, variants, files, programs, and a workspace's kept versions. */
public final class Entrants {
    private final Path root;
    private final List<Entrant> kept;

    /**
     * @param root the course's top folder
     * @param kept the workspace's kept versions
     */
    public Entrants(Path root, List<Entrant> kept) {
        this.root = root;
        this.kept = List.copyOf(kept);
    }

    /** Reads words as {@code check} does: a stage directly before a file without one only says what the file solves. */
    public List<Entrant> listed(List<String> words) throws SourceProblem {
        var entrants = new ArrayList<Entrant>();
        for (int i = 0; i < words.size(); i++) {
            boolean qualifiesNext = Stage.find(words.get(i)).isPresent()
                    && i + 1 < words.size()
                    && isFileWithoutStage(words.get(i + 1));
            if (!qualifiesNext) {
                List<String> nearestFirst = new ArrayList<>(words.subList(0, i).reversed());
                nearestFirst.addAll(words.subList(i, words.size()));
                entrants.add(find(words.get(i), nearestFirst));
            }
        }
        return withDistinctNames(entrants);
    }

    /** Replaces the name or the folder of each kept version with the path of its file. */
    public List<String> withKeptFiles(List<String> words) {
        Optional<Stage> hinted =
                words.stream().flatMap(word -> Stage.find(word).stream()).findFirst();
        return words.stream()
                .map(word -> keptBy(word, hinted)
                        .map(version -> version.file().toString())
                        .orElse(word))
                .toList();
    }

    private Optional<Entrant> keptBy(String word, Optional<Stage> hinted) {
        if (Stage.find(word).isPresent()) {
            return Optional.empty();
        }
        return keptNamed(word).isEmpty() ? keptAt(word) : Optional.of(keptVersion(word, hinted));
    }

    /** @param stageWords the stage that both nodes solve, or nothing */
    public List<Entrant> compared(List<String> pair, List<String> stageWords) throws SourceProblem {
        String misuse = "--compare takes two different solutions, as in --compare first,src/Stage3d.java";
        if (pair.size() != 2) {
            throw new UserError(misuse);
        }
        List<String> context = Stream.concat(stageWords.stream(), pair.stream()).toList();
        Entrant before = find(pair.getFirst(), context);
        Entrant after = find(pair.getLast(), context);
        if (isSameFile(before.file(), after.file())) {
            throw new UserError(misuse);
        }
        if (!before.stage().equals(after.stage())) {
            throw new UserError("--compare needs two solutions to one stage, but %s solves %s and %s solves %s"
                    .formatted(
                            pair.getFirst(),
                            before.stage().id(),
                            pair.getLast(),
                            after.stage().id()));
        }
        if (!stageWords.isEmpty() && !stageWords.equals(List.of(before.stage().id()))) {
            throw new UserError("--compare already selects the stage: leave out " + String.join(" ", stageWords));
        }
        return withDistinctNames(List.of(before, after));
    }

    /** @param context the words that may tell the stage, the most relevant first */
    private Entrant find(String word, List<String> context) throws SourceProblem {
        Optional<Stage> stage = Stage.find(word);
        if (stage.isPresent()) {
            return Entrant.solution(stage.get(), root);
        }
        Optional<Stage> hinted =
                context.stream().flatMap(other -> stageOf(other).stream()).findFirst();
        if (!keptNamed(word).isEmpty()) {
            return keptVersion(word, hinted);
        }
        if (isPath(word)) {
            return file(word, hinted);
        }
        if (stageOf(word).isPresent()) {
            return variant(word, stageOf(word).get());
        }
        if (!kept.isEmpty() && !word.matches("\\d\\w?")) {
            List<String> names = kept.stream().map(Entrant::name).distinct().toList();
            throw unknown("there is no stage, file or kept version \"" + word + "\".", word, names);
        }
        throw unknown(
                "there is no stage \"" + word + "\" and no file of that name.",
                word,
                Stage.ALL.stream().map(Stage::id).toList());
    }

    /** Returns the stage that a word tells without the help of the others. */
    private Optional<Stage> stageOf(String word) {
        List<Entrant> versions = keptNamed(word);
        if (!versions.isEmpty() && Stage.find(word).isEmpty()) {
            return versions.size() == 1 ? Optional.of(versions.getFirst().stage()) : Optional.empty();
        }
        if (isPath(word)) {
            return keptAt(word).map(Entrant::stage).or(() -> Target.named(word).stage());
        }
        return Stage.find(word.replaceFirst("-.*", ""));
    }

    private static boolean isPath(String word) {
        boolean looksLikeOne = word.endsWith(".java") || word.contains("/");
        return Stage.find(word).isEmpty() && (looksLikeOne || (!word.isBlank() && Files.exists(Path.of(word))));
    }

    private boolean isFileWithoutStage(String word) {
        return keptNamed(word).isEmpty() && isPath(word) && stageOf(word).isEmpty();
    }

    private List<Entrant> keptNamed(String name) {
        return kept.stream().filter(version -> version.name().equals(name)).toList();
    }

    /** Finds a kept version by the path of its file or its folder. */
    private Optional<Entrant> keptAt(String path) {
        return kept.stream()
                .filter(version -> isSameFile(version.file(), Path.of(path))
                        || isSameFile(version.file().getParent(), Path.of(path)))
                .findFirst();
    }

    private Entrant keptVersion(String name, Optional<Stage> hinted) {
        List<Entrant> all = keptNamed(name);
        List<Entrant> ofStage = all.stream()
                .filter(version -> hinted.equals(Optional.of(version.stage())))
                .toList();
        List<Entrant> candidates = ofStage.isEmpty() ? all : ofStage;
        if (candidates.size() > 1) {
            List<String> folders = candidates.stream()
                    .map(version -> version.file().getParent().toString())
                    .toList();
            throw new UserError("several exercises have a version \"" + name + "\". Name one of these instead: "
                    + String.join(", ", folders));
        }
        return candidates.getFirst();
    }

    private Entrant file(String path, Optional<Stage> hinted) {
        return keptAt(path).orElseGet(() -> {
            Target target = Target.named(path);
            Stage stage = target.stage()
                    .or(() -> hinted)
                    .orElseThrow(() -> new UserError(path + ": cannot tell which stage this file solves. Name the"
                            + " stage first, as in: score 3c " + Shell.quoted(path)));
            return Entrant.ofUser(target.name(), stage, target.file());
        });
    }

    private Entrant variant(String name, Stage stage) throws SourceProblem {
        List<Entrant> all = Entrant.of(stage, root);
        List<String> names = all.stream().map(Entrant::name).toList();
        if (!names.contains(name)) {
            throw unknown("stage " + stage.id() + " has no solution \"" + name + "\".", name, names);
        }
        return all.get(names.indexOf(name));
    }

    private static UserError unknown(String problem, String word, List<String> known) {
        return new UserError(problem + Spelling.hint(word, known) + " Choose one of " + String.join(", ", known));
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

    public static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false; // One of them does not exist.
        }
    }
}
