package bench.run;

import bench.workload.Workload;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import sim.fault.Fault;

/**
 * A stage of the course and its official runs.
 *
 * <p>This is the public view of a declaration in {@link Stages}, which explains how to add one.
 *
 * @param id as in {@code challenges/3c.java}
 * @param runs every one of them has to pass
 * @param excuse why its solution need not survive some of the standard faults
 * @param extraFaults faults that its solution must survive in addition to the standard ones
 * @param isOptional whether {@code check} runs it only when it is named
 * @param stressRuns is present if a plain {@code check} of it makes stress runs, after which its nodes must recover
 */
public record Stage(
        String id,
        String title,
        List<Official> runs,
        Optional<Excuse> excuse,
        Set<Fault> extraFaults,
        boolean isOptional,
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
            boolean isOfficial = more.isEmpty() || trial.options().equals(Arguments.parse(arguments, List.of()));
            return isOfficial ? trial.with(limits) : trial;
        }
    }

    /** It is kept here, because two classes whose constants need each other can deadlock while they load. */
    static final List<StageDefinition> DEFINITIONS = Stages.declare();

    /** Every simulated stage, in the order of the course. */
    public static final List<Stage> ALL =
            DEFINITIONS.stream().map(StageDefinition::stage).toList();

    /** The stages that a plain {@code check} runs. */
    public static final List<Stage> DEFAULT =
            ALL.stream().filter(stage -> !stage.isOptional).toList();

    /** Creates a stage that a plain {@code check} runs, and whose solution must survive the standard faults. */
    public Stage(String id, String title, List<Official> runs) {
        this(id, title, runs, Optional.empty(), Set.of(), false, Optional.empty());
    }

    /** Returns this stage, whose solution need not survive the faults of {@code reason}. */
    public Stage excusedBy(Excuse reason) {
        return new Stage(id, title, runs, Optional.of(reason), extraFaults, isOptional, stressRuns);
    }

    /** Returns this stage, whose solution must survive {@code faults} too. */
    public Stage alsoSurviving(Fault... faults) {
        return new Stage(id, title, runs, excuse, Set.of(faults), isOptional, stressRuns);
    }

    /** Returns this stage, which a plain {@code check} leaves out. */
    public Stage optional() {
        return new Stage(id, title, runs, excuse, extraFaults, true, stressRuns);
    }

    /** Returns this stage, which a plain {@code check} judges with the stress runs of stage 8. */
    public Stage stressed() {
        return stressedBy(new RaftRuns());
    }

    /** Returns this stage, which a plain {@code check} judges with these stress runs. */
    public Stage stressedBy(StageRuns series) {
        return new Stage(id, title, runs, excuse, extraFaults, isOptional, Optional.of(series));
    }

    public boolean isStressed() {
        return stressRuns.isPresent();
    }

    /** Returns the faults that a solution must survive, which are those that {@code --faults all} injects. */
    public Set<Fault> chapter() {
        Set<Fault> faults = EnumSet.copyOf(Fault.STANDARD);
        excuse.ifPresent(reason -> faults.removeAll(reason.faults()));
        faults.addAll(extraFaults);
        return faults;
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

    private static StageWorkload posed(String id, boolean audits) {
        Stage stage = find(id).orElseThrow(() ->
                new IllegalArgumentException("there is no simulated stage \"" + id + "\"; name one such as 3c"));
        return new StageWorkload(stage.workload(), Stages.task(id), audits);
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
