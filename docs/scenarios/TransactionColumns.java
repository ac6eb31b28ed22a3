package scenarios;

import bench.run.Stage;
import bench.run.Verdict;
import bench.source.SourceProblem;
import bench.support.Repository;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import score.Entrant;
import score.Experiments;

/** Measures what the official run of 6c hides: the cost without partitions, and each design's guarantees. */
final class TransactionColumns {
    private static final Stage STAGE = Stage.find("6c").orElseThrow();
    private static final List<String> LADDER = List.of("variants/6c-overtaking", "variants/6c-first-hand", "6c");
    private static final String CAUSAL =
            "--consistency-models strong-session-causal --rate 200 --time-limit 8 --nemesis-interval 1 --node-count ";
    private static final int SEEDS = 10;
    private static final int CAUSAL_SEEDS = 20;

    private TransactionColumns() {}

    static Experiments all() throws SourceProblem {
        List<String> designs = Entrant.of(STAGE, Repository.root()).stream()
                .map(design -> design.name().equals("6c") ? "6c" : "variants/" + design.name())
                .toList();
        var costs = new TreeMap<String, Experiments.Measured>();
        costs.put("calm", new VariedRun("6c", "--nemesis=", SEEDS).serverMessages("without partitions", designs));
        var quiet = new VariedRun("6c", "--nemesis= --node-count 3 --rate 10", SEEDS);
        costs.put("three", quiet.serverMessages("on three nodes at a low rate", LADDER));
        var causalOnTwo = new TreeMap<String, Boolean>();
        var causalOnThree = new TreeMap<String, Boolean>();
        for (String design : LADDER) {
            String name = design.replace("variants/", "");
            causalOnTwo.put(name, isCausal(design, 2));
            causalOnThree.put(name, isCausal(design, 3));
        }
        var guarantees = new TreeMap<String, Experiments.Guarantee>();
        guarantees.put("causal-2", new Experiments.Guarantee("causal on two nodes", causalOnTwo));
        guarantees.put("causal-3", new Experiments.Guarantee("causal on three nodes", causalOnThree));
        return new Experiments(Experiments.VERSION, costs, guarantees, Map.of());
    }

    private static boolean isCausal(String design, int nodes) throws SourceProblem {
        return new VariedRun("6c", CAUSAL + nodes, CAUSAL_SEEDS).check(design).verdict() == Verdict.PASS;
    }
}
