package testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import testing.ForkedTests.Counts;

class ForkedTestsTest {
    private final List<String> printed = new ArrayList<>();

    static void main(String[] lines) {
        List.of(lines).forEach(System.out::println);
    }

    @Test
    void itsOutputAndItsCountsArrive() throws Exception {
        var counts = new Counts(3, 2, 1);
        assertEquals(counts, ForkedTests.run(getClass(), List.of("FAILED a", counts.line()), false, printed::add));
        assertEquals("FAILED a", printed.getLast());
    }

    @Test
    void anExitWithoutCountsIsAFailure() throws Exception {
        assertEquals(
                new Counts(0, 1, 0), ForkedTests.run(getClass(), List.of("1 passed, 0 failed"), false, printed::add));
    }
}
