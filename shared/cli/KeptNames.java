package cli;

import bench.run.Stage;
import bench.support.Repository;
import brokercheck.BrokerCheck;
import java.nio.file.Path;
import java.util.List;
import score.Entrants;
import workshop.Workspace;
import workshop.exercise.Catalog;

/** Lets {@code check} name a kept version as {@code score} does. */
final class KeptNames {
    private KeptNames() {}

    /** Replaces each kept version with its file. Stages and files alone never need the workspace. */
    static List<String> resolve(List<String> words) {
        if (words.stream().allMatch(KeptNames::isStageOrSource)) {
            return words;
        }
        Path root = Repository.root();
        return Workspace.find(Catalog.read(root))
                .map(workspace -> new Entrants(root, ScoreCommand.keptVersions(workspace)).withKeptFiles(words))
                .orElse(words);
    }

    private static boolean isStageOrSource(String word) {
        return Stage.find(word).isPresent()
                || !Stage.partsOf(word).isEmpty()
                || word.equals(BrokerCheck.STAGE)
                || word.endsWith(".java");
    }
}
