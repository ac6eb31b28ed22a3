package tools.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import tools.measure.kit.Samples;

class MediansTest {
    @Test
    void theMedianIsTheMiddleOfTheSortedValues() {
        assertEquals(2, new Samples(DoubleStream.of(9, 1, 2)).median());
        var even = new Samples(DoubleStream.of(9, 1, 4, 2));
        assertEquals(List.of(1.0, 3.0, 4.0, 9.0), List.of(even.min(), even.median(), even.upperMedian(), even.max()));
    }
}
