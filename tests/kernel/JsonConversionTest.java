package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import node.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

class JsonConversionTest {
    enum Action {
        USUŃ
    }

    record Command(Action action, @JsonProperty("数") long count) {}

    record Box(Object content) {}

    static final class Item {
        private final String name = "tea";

        String name() {
            return name;
        }
    }

    static final class Marker {}

    private static final Command COMMAND = new Command(Action.USUŃ, 2);

    /** The write-ahead log stores one byte per character. */
    @Test
    void textIsAsciiAndKeepsEveryName() {
        String text = Json.toText(COMMAND);

        assertTrue(StandardCharsets.US_ASCII.newEncoder().canEncode(text), text);
        assertEquals(COMMAND, Json.MAPPER.readValue(text, Command.class));
    }

    @Test
    void aTreeEqualsTheOneThatAReceiverParses() {
        JsonNode tree = Json.toTree(COMMAND);

        assertEquals(Json.MAPPER.readTree("{\"action\": \"USUŃ\", \"数\": 2}"), tree);
        assertEquals(COMMAND, Json.fromTree(tree, Command.class));
    }

    enum Vote {
        YES("yes"),
        NO("no"),
        VETO("no");

        private final String text;

        Vote(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    record Ballot(Vote vote, Map<Vote, Integer> counts) {}

    @Test
    void constantsThatShareTheirTextStayApartAndTheStoredTextIsStillRead() {
        var ballot = new Ballot(Vote.VETO, Map.of(Vote.NO, 1, Vote.VETO, 2));

        assertEquals(ballot, Json.fromTree(Json.toTree(ballot), Ballot.class));
        assertEquals(
                new Ballot(Vote.NO, Map.of(Vote.YES, 1)),
                Json.MAPPER.readValue("{\"vote\": \"no\", \"counts\": {\"yes\": 1}}", Ballot.class));
    }

    @Test
    void anEnumWhoseTextsDifferIsWrittenAsThem() {
        assertEquals("\"Days\"", Json.toText(ChronoUnit.DAYS));
    }

    record Zeros(double wide, float narrow, List<Double> both, BigDecimal exact) {}

    @Test
    void negativeZeroKeepsItsSign() {
        var zeros = new Zeros(-0.0, -0.0f, List.of(0.0, -0.0), new BigDecimal("-0.010000000000000000000010"));

        assertEquals(zeros, Json.fromTree(Json.toTree(zeros), Zeros.class));
        assertEquals(zeros, Json.fromTree(Json.MAPPER.valueToTree(zeros), Zeros.class));
        assertEquals(Json.toText(zeros), Json.toText(Json.toTree(zeros)));
    }

    static final class GrowSet {
        private final Set<Integer> values = new TreeSet<>();

        public Set<Integer> getValues() {
            return values;
        }
    }

    @Test
    void aFinalFieldWithAGetterIsFilled() {
        GrowSet read = Json.MAPPER.readValue("{\"values\": [702]}", GrowSet.class);

        assertEquals(Set.of(702), read.getValues());
    }

    static final class WithHelpers {
        public final Comparator<String> order = Comparator.reverseOrder();
        public final Random random = new Random(7);
        public final List<IntSupplier> limits = List.of(() -> 3);
        public final List<String> values = new ArrayList<>();
    }

    @Test
    void aFinalFieldThatCannotBeReadKeepsItsInitialValue() {
        var sent = new WithHelpers();
        sent.values.add("tea");
        WithHelpers read = Json.MAPPER.readValue(Json.toText(sent), WithHelpers.class);

        assertEquals(sent.order, read.order);
        assertEquals(sent.random.nextLong(), read.random.nextLong());
        assertEquals(3, read.limits.getFirst().getAsInt());
        assertEquals(List.of("tea"), read.values);
    }

    static final class WithLocals {
        private final List<String> hidden = new ArrayList<>();
        private final transient List<String> marked = new ArrayList<>();

        public List<String> getMarked() {
            return marked;
        }
    }

    @Test
    void aFinalFieldStaysLocalIfItIsTransientOrHasNoGetter() {
        WithLocals read = Json.MAPPER.readValue("{\"hidden\": [\"a\"], \"marked\": [\"b\"]}", WithLocals.class);

        assertEquals(List.of(), read.hidden);
        assertEquals(List.of(), read.getMarked());
    }

    @Test
    void nullAndAbsenceLeaveAnOptionalTreeEmpty() {
        record Maybe(Optional<JsonNode> one, List<Optional<JsonNode>> many) {}
        var empty = new Maybe(Optional.empty(), List.of(Optional.empty()));

        assertEquals(empty, Json.fromTree(Json.toTree(empty), Maybe.class));
        assertEquals(empty, Json.MAPPER.readValue("{\"many\": [null]}", Maybe.class));
    }

    /** A compare-and-set sends back the value that it has read. */
    @Test
    void aSetIsWrittenInTheOrderInWhichItWasRead() {
        record Sets(Set<Integer> numbers, HashSet<String> names, Set<Action> actions) {}
        String json = "{\"numbers\":[3,1,2],\"names\":[\"b\",\"a\"],\"actions\":[]}";
        Sets read = Json.MAPPER.readValue(json, Sets.class);

        assertEquals(json, Json.toText(read));
        assertInstanceOf(EnumSet.class, read.actions());
    }

    @Test
    void aTimeKeepsItsZone() {
        record Times(OffsetDateTime offset, ZonedDateTime zoned) {}
        ZonedDateTime noon = ZonedDateTime.parse("2026-06-01T12:00+02:00[Europe/Paris]");
        var times = new Times(noon.toOffsetDateTime(), noon);

        assertEquals(times, Json.fromTree(Json.toTree(times), Times.class));
    }

    @Test
    void anObjectThatWouldLoseAllItsFieldsIsNamed() {
        var refusal = assertThrows(JacksonException.class, () -> Json.toText(new Box(new Item())));

        assertContains(refusal.getMessage(), "the fields of Item do not survive JSON");
        assertEquals("{\"content\":{}}", Json.toText(new Box(new Marker())));
    }
}
