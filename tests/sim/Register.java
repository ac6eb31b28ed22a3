package sim;

import java.util.ArrayList;
import java.util.List;
import node.Node;
import node.Notice;
import node.Request;

/** A node for the simulator's tests. It stores a number, and sends each write to its peers once. */
class Register extends Node {
    record Write(int value) implements Request<WriteOk> {}

    record WriteOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(int value) {}

    record Replicate(int value) implements Notice {}

    int value;
    final List<Integer> replicated = new ArrayList<>();

    Register() {
        on(Read.class, _ -> new ReadOk(value));
        on(Write.class, request -> {
            value = request.value();
            peers().forEach(peer -> send(peer, new Replicate(value)));
            return new WriteOk();
        });
        on(Replicate.class, message -> {
            value = message.value();
            replicated.add(value);
        });
    }
}
