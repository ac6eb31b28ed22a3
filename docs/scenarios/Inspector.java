package scenarios;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import node.Node;
import sim.Cluster;
import sim.SentMessage;
import sim.event.Event;
import sim.fault.Effect;

/** Reads the nodes' state and traffic from a cluster's events. It sends nothing, so the reader does not see it. */
record Inspector(Cluster<Node> cluster) {
    /** Returns a field as text. That is empty if the field is null, or has not changed since the node last started. */
    String field(String node, String name) {
        return latest(node, name).map(Object::toString).orElse("");
    }

    /** Returns the elements of a collection, as text. */
    List<String> elements(String node, String name) {
        List<?> elements = (List<?>) latest(node, name).orElse(List.of());
        return elements.stream().map(Object::toString).toList();
    }

    /** Calls one of a node's own methods, which must only read. Returns the empty string if it has no such method. */
    String resultOf(String node, String methodName) {
        try {
            Method method = cluster.node(node).getClass().getDeclaredMethod(methodName);
            method.setAccessible(true);
            return String.valueOf(method.invoke(cluster.node(node)));
        } catch (NoSuchMethodException _) {
            return "";
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(methodName + "() failed on " + node, e);
        }
    }

    List<String> nodesWith(String name, String value) {
        return cluster.nodeIds().stream()
                .filter(node -> field(node, name).equals(value))
                .toList();
    }

    private Optional<Object> latest(String node, String name) {
        for (Event event : cluster.events().reversed()) {
            if (event instanceof Event.Changed change
                    && change.node().equals(node)
                    && change.field().equals(name)) {
                return Optional.ofNullable(change.after());
            }
            if (event instanceof Event.Began began && began.act().effect().equals(new Effect.Crash(node))) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Returns the messages that servers have sent each other so far, including those that were dropped. */
    List<SentMessage> serverMessages() {
        return cluster.events().stream()
                .filter(Event.Sent.class::isInstance)
                .map(Event.Sent.class::cast)
                .map(sent -> new SentMessage(sent.content()))
                .filter(SentMessage::isBetweenServers)
                .toList();
    }

    boolean hasSent(String node, String type) {
        return serverMessages().stream()
                .anyMatch(
                        message -> message.src().equals(node) && message.type().equals(type));
    }
}
