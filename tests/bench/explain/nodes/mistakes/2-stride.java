// cause: the stride is peers().size() (2) instead of nodes().size() (3), so n0 and n2 walk the same even numbers.

import node.Node;
import node.Request;

public class Ids extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(long id) {}

    static class Sequence {
        long next;
        final int step;

        Sequence(long first, int step) {
            this.next = first;
            this.step = step;
        }

        long take() {
            long v = next;
            next += step;
            return v;
        }
    }

    Sequence seq;

    Ids() {
        whenInitialised(() -> {
            int me = Integer.parseInt(id().substring(1));
            seq = new Sequence(me, peers().size());
        });
        on(Generate.class, req -> new GenerateOk(seq.take()));
    }

    public static void main(String[] args) {
        new Ids().serve();
    }
}
