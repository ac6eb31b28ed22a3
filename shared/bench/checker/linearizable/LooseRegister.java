package bench.checker.linearizable;

import bench.checker.linearizable.Register.Content;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A register on which only some operations count. Every other write gets the benefit of the doubt: while it is in
 * progress, it may take effect any number of times or never, whatever the register holds. If the operations that count
 * fit no order even so, then the rest of the history cannot help them.
 */
final class LooseRegister implements Model<LooseRegister.State, LooseRegister.Action> {
    /**
     * @param possible what the register may hold
     * @param inProgress the number of loose writes that have begun and not ended, by what they write
     */
    record State(Set<Content> possible, Map<Content, Integer> inProgress) {}

    sealed interface Action {}

    private record Exact(Register.Step step) implements Action {}

    private record WriteBegins(Content content) implements Action {}

    private record WriteEnds(Content content) implements Action {}

    private final Register register = new Register();

    /** Returns the call as one that counts. Times are doubled, so that an instant can have a start and an end. */
    static Call<Action> exact(Call<Register.Step> call) {
        return new Call<>(
                new Exact(call.operation()), 2 * call.start(), call.isUnknown() ? Call.NEVER : 2 * call.end());
    }

    /** Returns what remains of a call that does not count: the two ends of a write, and nothing of a read. */
    static List<Call<Action>> loose(Call<Register.Step> call) {
        List<Call<Action>> instants = new ArrayList<>();
        written(call.operation()).ifPresent(content -> {
            instants.add(instant(new WriteBegins(content), call.start()));
            if (!call.isUnknown()) {
                instants.add(instant(new WriteEnds(content), call.end()));
            }
        });
        return instants;
    }

    static Optional<Content> written(Register.Step step) {
        return switch (step) {
            case Register.Set(var value) -> Optional.of(new Content(value));
            case Register.Change(var _, var to) -> Optional.of(new Content(to));
            case Register.Has _, Register.HasNot _ -> Optional.empty();
        };
    }

    private static Call<Action> instant(Action action, int time) {
        return new Call<>(action, 2 * time, 2 * time + 1);
    }

    @Override
    public State initial() {
        return new State(Set.of(register.initial()), Map.of());
    }

    @Override
    public Optional<State> step(State state, Action action) {
        return switch (action) {
            case WriteBegins(Content content) ->
                withLooseWrites(new HashSet<>(state.possible()), counted(state, content, 1));
            case WriteEnds(Content content) -> Optional.of(new State(state.possible(), counted(state, content, -1)));
            case Exact(Register.Step step) -> {
                Set<Content> possible = new HashSet<>();
                for (Content content : state.possible()) {
                    register.step(content, step).ifPresent(possible::add);
                }
                yield withLooseWrites(possible, state.inProgress());
            }
        };
    }

    private static Map<Content, Integer> counted(State state, Content written, int change) {
        Map<Content, Integer> inProgress = new HashMap<>(state.inProgress());
        inProgress.merge(written, change, Integer::sum);
        inProgress.remove(written, 0);
        return inProgress;
    }

    private static Optional<State> withLooseWrites(Set<Content> possible, Map<Content, Integer> inProgress) {
        if (possible.isEmpty()) {
            return Optional.empty();
        }
        possible.addAll(inProgress.keySet());
        return Optional.of(new State(possible, inProgress));
    }

    @Override
    public boolean isReadOnly(Action action) {
        return false;
    }

    @Override
    public boolean isOverwriting(Action action) {
        return false;
    }
}
