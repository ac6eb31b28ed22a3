package bench.slice;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import sim.event.Place;

/** One thing that a node's code did, linked to the earlier steps that it depended on. */
public final class Step {
    /** Stands for an operand in a {@link #template}, as it does in the JVM's recipes for string concatenation. */
    static final String HOLE = "\u0001";

    public enum Kind {
        CONSTANT,
        /** A local variable or a parameter gets a value. */
        VARIABLE,
        OPERATOR,
        /** A call begins, or a lambda is created. */
        CALL,
        RETURN,
        /** A call has ended. Its only operand is the {@link #CALL}. */
        RESULT,
        READ,
        WRITE,
        REMOVAL,
        /** A part of an object that a library has built. */
        PART,
        /** Its expression is the condition that held. */
        BRANCH,
        EXCEPTION,
        SENT,
        RECEIVED
    }

    /**
     * Where a step happens.
     *
     * @param task 0 in a node's constructor
     * @param place null outside a node's code
     * @param control the branch or call that made it happen, or null
     */
    record Context(int task, String node, Place place, Step control) {}

    final Context context;
    final String template;
    final List<Step> operands;
    Object value;
    TrackedObject object;
    Step source;
    List<Step> inputs = List.of();
    Location location;
    Fork fork;
    String method = "";

    /** The steps that gave the key of a map's entry, and the value that a write replaced. Either may be null. */
    Step key;

    Step replaced;

    private final int id;
    private final int event;
    private final Kind kind;

    Step(int id, int event, Kind kind, Context context, String template, List<Step> operands) {
        this.id = id;
        this.event = event;
        this.kind = kind;
        this.context = context;
        this.template = template;
        this.operands = operands;
    }

    /** Returns its index in the recording, which also serves as its time. */
    public int id() {
        return id;
    }

    /** Returns the index of the trace's latest event. For a part of a message, that is the send. */
    public int event() {
        return event;
    }

    public Kind kind() {
        return kind;
    }

    public boolean is(Kind other) {
        return kind == other;
    }

    public boolean isChange() {
        return is(Kind.WRITE) || is(Kind.REMOVAL);
    }

    public int task() {
        return context.task();
    }

    public String node() {
        return context.node();
    }

    public Optional<Place> place() {
        return Optional.ofNullable(context.place());
    }

    public Optional<Step> control() {
        return Optional.ofNullable(context.control());
    }

    /** Returns the step whose value this one passed on unchanged. */
    public Optional<Step> source() {
        return Optional.ofNullable(source);
    }

    /** Returns this step and its sources, back to the one that computed the value. */
    public List<Step> copies() {
        return Stream.iterate(this, Objects::nonNull, step -> step.source).toList();
    }

    public Step origin() {
        return copies().getLast();
    }

    /** Returns the operands of its expression. Those of a call begin with the receiver. */
    public List<Step> operands() {
        return is(Kind.RESULT) ? operands.getFirst().operands : operands;
    }

    /** Returns what else it depended on, such as a lambda's results or the last change of a collection. */
    public List<Step> inputs() {
        return inputs;
    }

    /** Returns the name of the method, if this is a call or its result. */
    public String method() {
        return method;
    }

    /** Returns what it read or changed. */
    public Optional<Location> location() {
        return Optional.ofNullable(location);
    }

    public boolean touchesState() {
        return location != null && location.owner().isState();
    }

    /** Returns the write that a change undid. */
    public Optional<Step> replaced() {
        return Optional.ofNullable(replaced);
    }

    /** Returns the key under which it put its value into a map. */
    public Optional<Step> key() {
        return Optional.ofNullable(key);
    }

    /** Returns the beginning of the call that this is the result of. */
    public Optional<Step> call() {
        return is(Kind.RESULT) ? Optional.of(operands.getFirst()) : Optional.empty();
    }

    /** Returns the ways that a branch could go. */
    public Optional<Fork> fork() {
        return Optional.ofNullable(fork);
    }

    /** Returns its value, unless that is a scalar. */
    public Optional<TrackedObject> object() {
        return Optional.ofNullable(object);
    }

    /** Returns the fields or elements that its value had at the time. */
    public List<Step> parts() {
        return object == null ? List.of() : object.partsAt(id);
    }

    /** Returns its value as plain text, if that is a scalar such as a number, a string or null. */
    public Optional<String> scalar() {
        return object == null ? Optional.of(Contents.flatten(value)) : Optional.empty();
    }

    /** Whether its value is data, unlike a node, a lambda or a stream. */
    public boolean hasData() {
        return object == null ? !is(Kind.CALL) && !is(Kind.BRANCH) : object.isData();
    }

    Step copying(Step original) {
        source = original;
        value = original.value;
        object = original.object;
        return this;
    }

    Step dependingOn(List<Step> more) {
        if (!more.isEmpty()) {
            var all = new ArrayList<>(inputs);
            all.addAll(more);
            inputs = all;
        }
        return this;
    }
}
