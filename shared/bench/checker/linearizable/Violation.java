package bench.checker.linearizable;

import static java.util.stream.Collectors.joining;

import bench.checker.PlainJson;
import bench.checker.linearizable.ConflictSearch.Conflict;
import bench.checker.linearizable.Linearization.Linearizable;
import bench.checker.linearizable.Register.Content;
import bench.checker.linearizable.Register.Step;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why an operation on a register fits no order.
 *
 * @param reason a clause in which "it" is that operation
 * @param context the history lines that invoke the other operations involved, in order
 */
record Violation(String reason, List<Integer> context) {
    private static final int MAX_FAILED_WRITES_TRIED = 5;
    private static final long PATIENCE = Linearization.PATIENCE / 100;

    /**
     * @param judged the operations that fit no order, including the misfit
     * @param failedWrites the writes and compare-and-sets that failed, and so must not have taken effect
     * @param contents what the register can have held when the misfit ended
     */
    static Violation of(
            List<Operation<KvAction>> judged,
            List<Operation<KvAction>> failedWrites,
            Operation<KvAction> misfit,
            List<Content> contents) {
        Map<Integer, String> names = new HashMap<>();
        Stream.concat(judged.stream(), failedWrites.stream())
                .forEach(operation -> names.put(operation.invocation().index(), OneRegister.name(operation)));
        Call<Step> last = OneRegister.call(misfit);
        List<Call<Step>> calls = until(last.end(), judged.stream().map(OneRegister::call));
        boolean lacksSource = latestSource(calls, last).isEmpty() && !isFoundBy(null, last);
        List<Call<Step>> others = lacksSource ? List.of() : contradicted(calls, last);
        if (others.isEmpty() && !lacksSource) {
            String values = contents.stream().map(Content::toString).sorted().collect(joining(" or "));
            return new Violation("in every valid order of the earlier operations, the key has " + values, List.of());
        }
        Optional<Call<Step>> failed = failedSource(calls, failedWrites, last);
        String hint = failed.map(write -> "; " + names.get(write.start()) + " would explain it, but that failed")
                .orElse("");
        List<Integer> context = Stream.of(
                        others, sources(calls, last, others), failed.stream().toList())
                .flatMap(List::stream)
                .map(Call::start)
                .distinct()
                .sorted()
                .toList();
        return new Violation(reason(last, others, names, failed.isPresent()) + hint, context);
    }

    /** Returns the few calls that the misfit contradicts, by start, or none if the search finds no small set. */
    private static List<Call<Step>> contradicted(List<Call<Step>> calls, Call<Step> misfit) {
        var search = new ConflictSearch<>(calls, calls.indexOf(misfit), _ -> new Register());
        List<Call<Step>> found = select(calls, search.find(List.of()));
        // A write that is shown anyway may do the job of the read that saw it.
        List<Integer> sourcesFirst = Stream.concat(sources(calls, misfit, found).stream(), found.stream())
                .map(calls::indexOf)
                .toList();
        return found.isEmpty() ? found : select(calls, search.find(sourcesFirst));
    }

    private static List<Call<Step>> select(List<Call<Step>> calls, Conflict conflict) {
        return conflict.others().stream().sorted().map(calls::get).toList();
    }

    /** Returns the latest writes of the values that the misfit and the reads among the others found. */
    private static List<Call<Step>> sources(List<Call<Step>> calls, Call<Step> misfit, List<Call<Step>> others) {
        return Stream.concat(
                        Stream.of(misfit), others.stream().filter(call -> call.operation() instanceof Register.Has))
                .flatMap(call -> latestSource(calls, call).stream())
                .filter(source -> !source.equals(misfit) && !others.contains(source))
                .toList();
    }

    /** Returns the last of {@code writes} that began before {@code reader} ended, and wrote what it found. */
    private static Optional<Call<Step>> latestSource(List<Call<Step>> writes, Call<Step> reader) {
        return writes.stream()
                .filter(write -> !write.equals(reader) && write.start() < reader.end())
                .filter(write -> switch (write.operation()) {
                    case Register.Set(var value) -> isFoundBy(value, reader);
                    case Register.Change(var _, var to) -> isFoundBy(to, reader);
                    case Register.Has _, Register.HasNot _ -> false;
                })
                .max(Comparator.comparingInt(Call::start));
    }

    private static boolean isFoundBy(Object value, Call<Step> reader) {
        return new Register().step(new Content(value), reader.operation()).isPresent();
    }

    /** Returns the history as it was known at the given time, by start. */
    private static List<Call<Step>> until(int time, Stream<Call<Step>> calls) {
        return calls.filter(call -> call.start() < time)
                .map(call -> call.end() <= time ? call : new Call<>(call.operation(), call.start(), Call.NEVER))
                .filter(call -> !call.isUnknown() || !new Register().isReadOnly(call.operation()))
                .sorted(Comparator.comparingInt(Call::start))
                .toList();
    }

    /** Returns the latest write of what the misfit found, if it failed and the history would have an order with it. */
    private static Optional<Call<Step>> failedSource(
            List<Call<Step>> calls, List<Operation<KvAction>> failedWrites, Call<Step> misfit) {
        int after = latestSource(calls, misfit).map(Call::start).orElse(-1);
        List<Call<Step>> attempts =
                new ArrayList<>(until(misfit.end(), failedWrites.stream().map(Violation::attempt)));
        attempts.removeIf(attempt -> attempt.start() < after || attempt.start() == misfit.start());
        for (int tried = 0; tried < MAX_FAILED_WRITES_TRIED; tried++) {
            Optional<Call<Step>> latest = latestSource(attempts, misfit);
            if (latest.isEmpty() || fitsWith(calls, latest.get())) {
                return latest;
            }
            attempts.remove(latest.get());
        }
        return Optional.empty();
    }

    private static boolean fitsWith(List<Call<Step>> calls, Call<Step> attempt) {
        List<Call<Step>> all = Stream.concat(calls.stream(), Stream.of(attempt)).toList();
        return UnknownWrites.search(all, PATIENCE) instanceof Linearizable;
    }

    /** A node that rejected a cas for the key's value has evaluated it. Any other failed write may still be queued. */
    private static Call<Step> attempt(Operation<KvAction> failed) {
        int end = OneRegister.step(failed).isPresent() ? failed.completion().index() : Call.NEVER;
        return new Call<>(
                OneRegister.effect(failed.action()), failed.invocation().index(), end);
    }

    private static String reason(
            Call<Step> misfit, List<Call<Step>> others, Map<Integer, String> names, boolean hasFailedWrite) {
        String write = (hasFailedWrite ? "successful write of " : "write of ") + valueFound(misfit.operation());
        String listed = others.stream().map(call -> names.get(call.start())).collect(joining(", "));
        if (others.isEmpty()) {
            return "no " + write + " had begun by then";
        }
        if (others.size() > 1) {
            return "in every order that their times allow, it or one of these finds the wrong value: " + listed;
        }
        if (others.getFirst().end() < misfit.start()) {
            boolean foundNothing = misfit.operation().equals(new Register.Has(null));
            return "it began after " + listed + " had finished"
                    + (foundNothing ? "" : ", and no " + write + " can have come in between");
        }
        return "it overlaps " + listed + ", and whichever came first, the other would have found a different value";
    }

    private static String valueFound(Step step) {
        return switch (step) {
            case Register.Has(var value) -> PlainJson.show(value);
            case Register.Change(var from, var _) -> PlainJson.show(from);
            case Register.HasNot _, Register.Set _ -> "another value";
        };
    }
}
