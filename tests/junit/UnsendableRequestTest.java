package junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.checker.linearizable.StateMachine;
import bench.checker.linearizable.Step;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Test;

/** A request that JSON cannot carry is the test's mistake, and the node is not blamed. */
class UnsendableRequestTest {
    static final class Item {
        int weight;
    }

    record Put(Item item) implements Request<PutOk> {}

    record PutOk() {}

    static final class Shelf extends Node {}

    record Model() implements StateMachine<Integer, Put> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Step<Integer> step(Integer state, Put put) {
            return Step.of(put.item().weight, new PutOk());
        }
    }

    @Test
    void theRefusalNamesTheClass() {
        var check = WorkloadCheck.of(Shelf.class, new Model(), _ -> new Put(new Item()));

        var refusal = assertThrows(IllegalArgumentException.class, check::assertPasses);

        assertContains(refusal.getMessage(), "the fields of Item do not survive JSON");
    }
}
