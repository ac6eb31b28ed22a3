package node;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/** Describes the messages that do not fit a node's records, and logs each remedy once. */
final class MisfitReporter {
    private final Consumer<String> log;
    private final Set<String> advised = new HashSet<>();

    MisfitReporter(Consumer<String> log) {
        this.log = log;
    }

    /** Returns a clause for the text of an error. */
    String report(JacksonException misfit) {
        Optional<NullComponent> component = NullComponent.of(misfit);
        if (component.isEmpty()) {
            return Misfit.tell(misfit);
        }
        String summary = component.get().summary();
        boolean isNew = advised.add(summary);
        if (isNew) {
            log.accept(component.get().advice());
        }
        return summary;
    }
}
