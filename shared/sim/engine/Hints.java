package sim.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import sim.fault.Aim;
import sim.runtime.Randomness;

/** Receives the nodes' {@link node.SimulatorHints}, and the moments that need no hint to be noticed. */
public final class Hints {
    private final Engine engine;
    private final List<BiConsumer<Aim, String>> listeners = new ArrayList<>();
    private final Map<String, Integer> constants = new HashMap<>();
    private Optional<Randomness> variation = Optional.empty();

    Hints(Engine engine) {
        this.engine = engine;
    }

    /** Adds a listener, which gets the kind of each moment and its node's id. */
    public void onMoment(BiConsumer<Aim, String> listener) {
        listeners.add(listener);
    }

    void moment(Aim kind, String node) {
        listeners.forEach(listener -> listener.accept(kind, node));
    }

    /** Lets {@code seed} choose the constants that nodes offer to vary. Call this before they start. */
    public void varyConstants(long seed) {
        variation = Optional.of(new Randomness(seed));
    }

    int constant(String node, String name, int usual, int[] others) {
        if (variation.isEmpty()) {
            return usual;
        }
        return constants.computeIfAbsent(name, _ -> {
            int choice = variation.get().stream("constant " + name).nextInt(others.length + 1);
            int value = choice < others.length ? others[choice] : usual;
            if (value != usual) {
                engine.log(node, "in this stress run, " + name + " is " + value + " instead of " + usual);
            }
            return value;
        });
    }
}
