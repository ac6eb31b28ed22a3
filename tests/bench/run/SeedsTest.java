package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** A seed that found the memory full may have been beside the one that filled it. */
class SeedsTest {
    private static final String FULL = "full";
    private static final List<Long> SEEDS = List.of(1L, 2L, 3L, 4L, 5L);

    private final AtomicInteger counted = new AtomicInteger();

    private List<String> results(int atOnce, LongFunction<String> run) {
        return Seeds.eachWithRoom(SEEDS, atOnce, run, FULL::equals, FULL::equals, counted::incrementAndGet);
    }

    /** These seeds find no room the first time that they run. */
    private static LongFunction<String> crowded(Long... seeds) {
        Set<Long> toCome = ConcurrentHashMap.newKeySet();
        toCome.addAll(List.of(seeds));
        return seed -> toCome.remove(seed) ? FULL : "ok " + seed;
    }

    @Test
    void whoHasRoomAloneIsNotBlamedAndAllAfterItRun() {
        assertEquals(List.of("ok 1", "ok 2", "ok 3", "ok 4", "ok 5"), results(4, crowded(1L, 3L)));
        assertEquals(SEEDS.size(), counted.get());
    }

    @Test
    void whoFillsItAloneIsBlamed() {
        assertEquals(List.of("ok 1", FULL), results(2, seed -> seed == 2 ? FULL : "ok " + seed));
    }

    /** A second try is due also where what it found would not end the run. */
    @Test
    void whoFindsNoRoomHasASecondTryThoughThatIsNotEnough() {
        var results = Seeds.eachWithRoom(SEEDS, 2, crowded(2L), _ -> false, FULL::equals, () -> {});
        assertEquals(List.of("ok 1", "ok 2", "ok 3", "ok 4", "ok 5"), results);
    }

    @Test
    void whoWasAloneHasNoSecondTry() {
        assertEquals(List.of("ok 1", FULL), results(1, crowded(2L)));
    }
}
