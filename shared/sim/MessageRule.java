package sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import sim.engine.Departure;
import sim.engine.Network;

/** Does something to each matching message that is sent while the rule is in force. */
public final class MessageRule {
    private final List<SentMessage> matched = new ArrayList<>();
    private final Predicate<SentMessage> predicate;
    private final Consumer<Departure> action;
    private final Consumer<Throwable> onBrokenPredicate;
    private final Network.Interceptor interceptor = this::intercept;
    private final Network network;

    MessageRule(
            Network network,
            Predicate<SentMessage> predicate,
            Consumer<Departure> action,
            Consumer<Throwable> onBrokenPredicate) {
        this.network = network;
        this.predicate = predicate;
        this.action = action;
        this.onBrokenPredicate = onBrokenPredicate;
        network.intercept(interceptor);
    }

    private boolean intercept(Departure departure) {
        var message = new SentMessage(departure.envelope().message());
        boolean isInit = message.type().equals("init") || message.type().equals("init_ok");
        if (isInit || !matches(message)) {
            return false;
        }
        matched.add(message);
        action.accept(departure);
        return true;
    }

    /** The predicate runs inside the sender's handler, which must not get the blame for its exceptions. */
    private boolean matches(SentMessage message) {
        try {
            return predicate.test(message);
        } catch (RuntimeException | AssertionError e) {
            onBrokenPredicate.accept(e);
            return false;
        }
    }

    /** Returns the messages that the rule has applied to, in the order in which they were sent. */
    public List<SentMessage> matched() {
        return List.copyOf(matched);
    }

    /** Lets later messages pass. */
    public void cancel() {
        network.remove(interceptor);
    }
}
