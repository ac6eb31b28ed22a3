package node;

import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/** Describes the messages that do not fit a node's records, and logs the first remedy in full. */
final class MisfitReporter {
    private final Consumer<String> log;
    private boolean hasAdvised;

    MisfitReporter(Consumer<String> log) {
        this.log = log;
    }

    /** Returns a clause for the text of an error. */
    String report(JacksonException misfit) {
        Optional<NullComponent> component = NullComponent.of(misfit);
        if (component.isEmpty()) {
            return Misfit.tell(misfit);
        }
        if (!hasAdvised) {
            hasAdvised = true;
            log.accept(component.get().advice());
        }
        return component.get().summary();
    }
}
