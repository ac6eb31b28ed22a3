package bench.slice;

import bench.slice.Contents.Part;
import bench.slice.Step.Context;
import bench.slice.Step.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import kv.Kv;
import node.Message;
import tools.jackson.databind.JsonNode;

/** Links each value in a message to the step that the sender took it from, and to the receiver's copy. */
final class Messages {
    private static final Set<String> HEADERS = Set.of("type", "msg_id", "in_reply_to");

    private record RequestId(String sender, Long number) {}

    /** @param call null if no recorded call sent it */
    private record Request(Step body, Invocation call) {}

    private final Recording recording;
    private final Stores stores;
    private final Map<Integer, Step> bodies = new HashMap<>();
    private final Map<RequestId, Request> requests = new HashMap<>();

    Messages(Recording recording) {
        this.recording = recording;
        this.stores = new Stores(recording);
    }

    Optional<Step> body(int message) {
        return Optional.ofNullable(bodies.get(message));
    }

    void sent(int number, Message message, TaskState sender) {
        Invocation call = sender.invocation();
        Step cause = call == null ? sender.outcome : call.call;
        var context = new Context(sender.number, message.src(), cause == null ? null : cause.context.place(), cause);
        Request request = requests.get(new RequestId(message.dest(), message.inReplyTo()));
        Step body;
        if (request != null && Stores.isStore(message.src())) {
            Step access = stores.serve(request.body(), message);
            body = encodeFields(
                    message, new Context(sender.number, message.src(), null, access), Map.of("value", access));
        } else if (call != null && call.isOn(Kv.class)) {
            body = encodeFields(message, context, Stores.fields(call.arguments()));
        } else {
            Stream<Step> candidates = call == null ? Stream.ofNullable(cause) : call.arguments().stream();
            Step record = candidates
                    .filter(step -> isOfType(step.value, message.type()))
                    .findFirst()
                    .orElse(null);
            body = encode(message.type(), message.body(), context, record, true);
        }
        bodies.put(number, body);
        if (message.msgId() != null) {
            requests.put(new RequestId(message.src(), message.msgId()), new Request(body, call));
        }
    }

    void received(int number, Message message) {
        Request request = requests.get(new RequestId(message.dest(), message.inReplyTo()));
        if (request != null && request.call() != null && request.call().reply == null) {
            request.call().reply = bodies.get(number);
        }
    }

    static boolean isOfType(Object value, String type) {
        return value instanceof Record && isSameName(value.getClass().getSimpleName(), type);
    }

    private static boolean isSameName(String name, String other) {
        return name != null && name.replace("_", "").equalsIgnoreCase(other.replace("_", ""));
    }

    private Step encodeFields(Message message, Context context, Map<String, Step> fields) {
        Step body = recording.add(Kind.SENT, context, message.type(), List.of());
        return withParts(body, message.body(), true, (part, _) -> fields.get(part.name()));
    }

    /** @param from null if it is unknown */
    private Step encode(String name, JsonNode json, Context context, Step from, boolean isBody) {
        Step step = recording.add(Kind.SENT, context, name, List.of());
        boolean isWrapped = from != null
                && Contents.isBox(from.value)
                && !from.object.parts().isEmpty();
        step.source = isWrapped ? from.object.parts().getFirst() : from;
        if (step.source != null && step.source.object != null && step.source.object.isState()) {
            step.source = recording.heap.readWhole(step.source, context);
        }
        return withParts(step, json, isBody, (part, index) -> counterpart(step.source, part, index));
    }

    private Step withParts(Step step, JsonNode json, boolean isBody, BiFunction<Part, Integer, Step> sources) {
        step.value = json;
        if (json.isContainer()) {
            step.object = new TrackedObject(json);
            var parts = new ArrayList<Step>();
            for (Part part : Contents.of(json)) {
                if (!isBody || !HEADERS.contains(part.name())) {
                    String name = isBody
                            ? part.name()
                            : step.template + "[" + Objects.toString(part.name(), "" + parts.size()) + "]";
                    Step child = encode(
                            name, (JsonNode) part.value(), step.context, sources.apply(part, parts.size()), false);
                    child.location = new Location(step.object, part.name());
                    parts.add(child.dependingOn(step.source().stream().toList()));
                }
            }
            step.object.setParts(0, parts);
        }
        return step;
    }

    /** Returns the part of {@code whole} that has the same name, or else the same position. It may be null. */
    private static Step counterpart(Step whole, Part part, int index) {
        List<Step> parts = whole == null || whole.object == null ? List.of() : whole.object.parts();
        if (part.key() == null || parts.isEmpty() || parts.getFirst().location.key() == null) {
            return index < parts.size() ? parts.get(index) : null;
        }
        String name = part.name();
        return whole.object
                .part(name)
                .or(() -> parts.stream()
                        .filter(other -> isSameName(other.location.key(), name))
                        .findFirst())
                .orElse(null);
    }

    /** Links the result of an rpc, or of a call of {@link Kv}, to the reply. */
    Step resultOf(Step result, Object value, Step reply) {
        Optional<Step> sent = value instanceof Record ? Optional.of(reply) : reply.object.part("value");
        if (sent.isPresent()) {
            return result.copying(decode(value, sent.get(), result.context));
        }
        Step answer = Stores.isStore(reply.node()) ? reply.context.control() : reply;
        return recording.heap.assign(result.dependingOn(List.of(answer)), value);
    }

    /** Returns the step at which a node got {@code value}, which the kernel has made from {@code sent}. */
    Step decode(Object value, Step sent, Context context) {
        Step step = recording.add(Kind.RECEIVED, context, sent == null ? "" : sent.template, List.of());
        step.source = sent;
        if (sent == null || !Contents.isContainer(value) || Optional.empty().equals(value)) {
            return recording.heap.assign(step, value);
        }
        step.value = value;
        step.object = recording.heap.trackAnew(value);
        var byContent = new HashMap<String, Step>();
        if (value instanceof Set<?>) {
            sent.parts().forEach(part -> byContent.put(Contents.flatten(part.value), part));
        }
        var parts = new ArrayList<Step>();
        for (Part part : Contents.of(value)) {
            Step original = value instanceof Set<?>
                    ? byContent.get(Contents.flatten(part.value()))
                    : counterpart(sent, part, parts.size());
            Step child = decode(part.value(), Contents.isBox(value) ? sent : original, context);
            child.location = new Location(step.object, part.name());
            if (value instanceof Map<?, ?> && original != null) {
                child.key = recording.heap.assign(recording.add(Kind.RECEIVED, context, "key", List.of()), part.key());
                child.key.source = original.source().map(entry -> entry.key).orElse(null);
                child.key.dependingOn(List.of(sent));
            }
            parts.add(child);
        }
        step.object.setParts(0, parts);
        return step;
    }
}
