package bench.checker.linearizable;

import bench.checker.Evidence;
import bench.checker.PlainJson;
import bench.checker.Tally;
import bench.checker.linearizable.KvAction.Cas;
import bench.checker.linearizable.KvAction.Read;
import bench.checker.linearizable.KvAction.Write;
import bench.checker.linearizable.Linearization.Linearizable;
import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.Linearization.Outcome;
import bench.checker.linearizable.Linearization.Undecided;
import bench.checker.linearizable.Register.Content;
import bench.checker.linearizable.Register.Step;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import node.RpcError;

/** Judges what was done with one key. */
final class OneRegister {
    private static final int SHARE_OF_REFUSALS = 100; // a warning is worth less time than the verdict

    private final Object key;
    private final long patience;
    private final List<Operation<KvAction>> operations = new ArrayList<>(); // that happened, or may have
    private final List<Operation<KvAction>> refusals = new ArrayList<>(); // whose error says something of the value
    private final List<Operation<KvAction>> failedWrites = new ArrayList<>();

    /** @param patience how much effort a search may take, in comparisons of configurations */
    OneRegister(Object key, long patience) {
        this.key = key;
        this.patience = patience;
    }

    void add(Operation<KvAction> operation) {
        if (operation.isIndefinite() && operation.action() instanceof Read) return;
        if (!operation.isFailed()) operations.add(operation);
        else if (step(operation).isPresent()) refusals.add(operation);
        if (operation.isFailed() && !(operation.action() instanceof Read)) failedWrites.add(operation);
    }

    /**
     * Counts the register where it is not linearizable, and where an error about it is false.
     *
     * @return why nobody knows; null where it is decided
     */
    String judge(Tally nonlinearizable, Tally falseErrors) {
        switch (search(operations, patience)) {
            case Linearizable<Content> _ -> judgeRefusals(falseErrors);
            case Misfit<Content>(int call, var contents) -> {
                var misfit = operations.get(call);
                var violation = violation(nonlinearizable, operations, misfit, contents);
                nonlinearizable.add(
                        evidence(misfit).in(violation.context()),
                        () -> "key " + key + ": " + show(misfit) + ", cannot be linearized: " + violation.reason());
            }
            case Undecided<Content> _ -> {
                return Undecided.describe("key " + key, operations);
            }
        }
        return null;
    }

    private Outcome<Content> search(List<Operation<KvAction>> operations, long patience) {
        return UnknownWrites.search(operations.stream().map(OneRegister::call).toList(), patience);
    }

    static Call<Step> call(Operation<KvAction> operation) {
        return new Call<>(
                step(operation).orElseThrow(),
                operation.invocation().index(),
                operation.isIndefinite() ? Call.NEVER : operation.completion().index());
    }

    /** What an operation did to the register, or found there; nothing where it failed for another reason than its value. */
    static Optional<Step> step(Operation<KvAction> operation) {
        if (!operation.isFailed()) return Optional.of(effect(operation.action()));
        if (!(operation.action() instanceof Write) && saysThatKeyIsAbsent(operation))
            return Optional.of(new Register.Has(null));
        return operation.action() instanceof Cas(var cas) && saysThatValueDiffers(operation)
                ? Optional.of(new Register.HasNot(cas.value().from()))
                : Optional.empty();
    }

    /** Returns what an action does or finds if it succeeds. */
    static Step effect(KvAction action) {
        return switch (action) {
            case Read(var read) -> new Register.Has(read.value());
            case Write(var written) -> new Register.Set(written.value());
            case Cas(var cas) ->
                new Register.Change(cas.value().from(), cas.value().to());
        };
    }

    private static boolean saysThatKeyIsAbsent(Operation<KvAction> operation) {
        return operation.completion().isError(RpcError.KEY_DOES_NOT_EXIST);
    }

    private static boolean saysThatValueDiffers(Operation<KvAction> operation) {
        return operation.completion().isError(RpcError.PRECONDITION_FAILED);
    }

    /**
     * Looks for the first error with which, if it and those before it are true, there is no order any more. Of one that cannot be
     * decided nothing is said.
     */
    private void judgeRefusals(Tally falseErrors) {
        refusals.sort(Comparator.comparingInt(refusal -> refusal.completion().index()));
        int possible = 0; // so many can be true
        int impossible = refusals.size() + 1; // and so many cannot
        Misfit<Content> misfit = null;
        for (int count = refusals.size(); possible + 1 < impossible; count = (possible + impossible) / 2)
            if (search(withRefusals(count), patience / SHARE_OF_REFUSALS) instanceof Misfit<Content> found) {
                misfit = found;
                impossible = count;
            } else possible = count;
        if (misfit == null) return;
        var refusal = refusals.get(impossible - 1);
        var judged = withRefusals(impossible);
        var victim = judged.get(misfit.call());
        var violation = violation(falseErrors, judged, victim, misfit.states());
        var contradiction = victim.equals(refusal)
                ? ", but "
                : "; if that were true, " + show(victim) + ", could not be linearized: ";
        var context = Stream.concat(
                        violation.context().stream(),
                        Stream.of(victim.invocation().index()))
                .filter(line -> line != refusal.invocation().index())
                .sorted()
                .toList();
        falseErrors.add(evidence(refusal).in(context), () -> falseError(refusal) + contradiction + violation.reason());
    }

    /** A tally keeps only its first case, so the others are not worth a search. */
    private Violation violation(
            Tally tally, List<Operation<KvAction>> judged, Operation<KvAction> misfit, List<Content> contents) {
        return tally.count() == 0 ? Violation.of(judged, failedWrites, misfit, contents) : new Violation("", List.of());
    }

    private List<Operation<KvAction>> withRefusals(int count) {
        return Stream.concat(operations.stream(), refusals.stream().limit(count))
                .toList();
    }

    private Evidence evidence(Operation<KvAction> misfit) {
        return Evidence.of(misfit.invocation(), misfit.completion())
                .ofKey(key)
                .ofValue(misfit.action().value().value());
    }

    private String falseError(Operation<KvAction> refusal) {
        return "key " + key + ": " + show(refusal) + ", was rejected because "
                + (saysThatKeyIsAbsent(refusal) ? "the key does not exist" : "the key has a different value");
    }

    /** Returns {@code client c3's read of 4}. */
    static String name(Operation<KvAction> operation) {
        var action = switch (operation.action()) {
            case Read(var read) -> operation.isOk() ? "read of " + PlainJson.show(read.value()) : "read";
            case Write(var written) -> "write of " + PlainJson.show(written.value());
            case Cas(var cas) ->
                "cas from " + PlainJson.show(cas.value().from()) + " to "
                        + PlainJson.show(cas.value().to());
        };
        return operation.invocation().client() + "'s " + action;
    }

    private static String show(Operation<KvAction> operation) {
        return name(operation) + ", from "
                + operation.invocation().when()
                + (operation.isIndefinite()
                        ? " on"
                        : " to " + operation.completion().when());
    }
}
