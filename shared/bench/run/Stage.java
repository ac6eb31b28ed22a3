package bench.run;

import bench.task.Task;
import bench.workload.Options;
import bench.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import sim.fault.Fault;

/**
 * All that the judge knows of one stage. {@link Stages} declares the simulated ones, and explains how to add one.
 *
 * @param id as in {@code challenges/3c.java}
 * @param runs the official runs, every one of which has to pass
 * @param task its conditions and rules; empty for the broker, which the workload's checker alone judges
 * @param excuse why its solution need not survive some of the standard faults
 * @param faultsToSurvive what {@code --faults all} injects
 * @param isOptional whether {@code check} runs it only when it is named
 * @param tuning the further runs of a plain {@code check}, in a stage without stress runs
 * @param stressRuns is present if a plain {@code check} of it makes stress runs, after which its nodes must recover
 */
public record Stage(
        String id,
        String title,
        List<Official> runs,
        Optional<Task> task,
        Optional<Excuse> excuse,
        Set<Fault> faultsToSurvive,
        boolean isOptional,
        Optional<Tuning> tuning,
        Optional<StageRuns> stressRuns) {
    /**
     * A run as the course asks for it.
     *
     * @param arguments Maelstrom's command line, without the program
     */
    public record Official(String arguments, Limits limits) {
        /**
         * This run with more arguments, which win over its own. Where they make it another one, the limits are not asked.
         *
         * @throws IllegalArgumentException where one of them is none of Maelstrom's
         */
        public Trial with(List<String> more) {
            var trial = Arguments.trial(arguments, more);
            if (more.isEmpty()) {
                return trial.with(limits);
            }
            Options official = Arguments.parse(arguments, List.of());
            return trial.options().judgedAs(official).equals(official) ? trial.with(limits) : trial;
        }
    }

    /**
     * What differs between the runs of the stages before 8.
     *
     * @param officialSeeds few of a large run, because runs of other shapes find more than further seeds of this one
     * @param longRun the options of a run that should cost about as much as a few official ones
     */
    public record Tuning(int officialSeeds, RunBudget budget, List<Race> races, String longRun) {}

    /** Every simulated stage, in the order of the course. */
    public static final List<Stage> ALL = Stages.declare();

    /** The stages that a plain {@code check} runs. */
    public static final List<Stage> DEFAULT =
            ALL.stream().filter(stage -> !stage.isOptional).toList();

    public boolean isStressed() {
        return stressRuns.isPresent();
    }

    /** The last one has the stage's partitions, if there are any. */
    public Trial lastOfficialRun() {
        return runs.getLast().with(List.of());
    }

    /** Returns the AsciiDoc list that goes before the task's rules. */
    public String conditionsText() {
        return task.orElseThrow().conditions().asList(lastOfficialRun().options()) + "\n";
    }

    /** Returns what its clients do. */
    public Workload<?> workload() {
        return runs.getFirst().with(List.of()).workload();
    }

    /**
     * Returns the workload of a stage's official runs. A run of it is judged by the rules of the stage's task.
     *
     * @throws IllegalArgumentException if there is no such stage
     */
    public static StageWorkload workloadOf(String id) {
        return posed(id, false);
    }

    /** As {@link #workloadOf}, but a run ends with the audit that reads everything back. */
    public static StageWorkload auditedWorkloadOf(String id) {
        return posed(id, true);
    }

    private static StageWorkload posed(String id, boolean isAudited) {
        Stage stage = find(id).orElseThrow(() ->
                new IllegalArgumentException("there is no simulated stage \"" + id + "\"; name one such as 3c"));
        return new StageWorkload(stage.workload(), stage.task.orElseThrow(), isAudited);
    }

    /** @throws java.util.NoSuchElementException if there is no such simulated stage */
    public static Task taskOf(String id) {
        return find(id).flatMap(Stage::task).orElseThrow();
    }

    /** Returns the lettered stages of a number, such as 8a to 8e for 8. */
    public static List<Stage> partsOf(String number) {
        return ALL.stream()
                .filter(stage -> stage.id.matches(Pattern.quote(number) + "[a-z]"))
                .toList();
    }

    public static Optional<Stage> find(String id) {
        return ALL.stream().filter(stage -> stage.id.equals(id)).findFirst();
    }
}
