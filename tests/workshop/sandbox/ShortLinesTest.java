package workshop.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortLinesTest {
    @Test
    void cutsALongLineAndKeepsTheOthers() throws IOException {
        String text = "café\n" + "x".repeat(100_000) + "\n\nlast";
        var lines = new ArrayList<String>();

        ShortLines.read(new ByteArrayInputStream(text.getBytes(UTF_8)), 5, lines::add);

        assertEquals(List.of("café", "xxxxx", "", "last"), lines);
    }
}
