package bench.slice;

import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Mirrors the JVM's operand stack. A long or a double takes two slots there, of which the upper one is null here. */
final class OperandStack {
    private final List<Step> slots = new ArrayList<>();

    void push(Step step, TypeKind type) {
        for (int slot = 0; slot < type.slotSize(); slot++) {
            slots.add(slot == 0 ? Objects.requireNonNull(step) : null);
        }
    }

    Step pop() {
        Step top = slots.removeLast();
        return top == null ? slots.removeLast() : top;
    }

    /** Returns the values in the order in which they were pushed. */
    List<Step> pop(int count) {
        var values = new Step[count];
        for (int i = count - 1; i >= 0; i--) {
            values[i] = pop();
        }
        return List.of(values);
    }

    List<Step> all() {
        return slots.stream().filter(Objects::nonNull).toList();
    }

    void clear() {
        slots.clear();
    }

    void replace(Step old, Step replacement) {
        Collections.replaceAll(slots, old, replacement);
    }

    void shuffle(Opcode opcode) {
        switch (opcode) {
            case POP -> top(1).clear();
            case POP2 -> top(2).clear();
            case SWAP -> Collections.reverse(top(2));
            case DUP -> duplicate(1, 0);
            case DUP_X1 -> duplicate(1, 1);
            case DUP_X2 -> duplicate(1, 2);
            case DUP2 -> duplicate(2, 0);
            case DUP2_X1 -> duplicate(2, 1);
            case DUP2_X2 -> duplicate(2, 2);
            default -> throw new IllegalArgumentException(opcode + " is not a stack instruction");
        }
    }

    private void duplicate(int count, int below) {
        slots.addAll(slots.size() - count - below, new ArrayList<>(top(count)));
    }

    private List<Step> top(int count) {
        return slots.subList(slots.size() - count, slots.size());
    }
}
