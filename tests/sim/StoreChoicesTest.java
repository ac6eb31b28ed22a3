package sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.event.Recorder;
import sim.explore.Mishap;
import sim.explore.Scheduler;
import sim.service.Choice;
import sim.service.LwwKvService;
import sim.service.SeqKvService;
import sim.service.Service;
import tools.jackson.databind.node.ObjectNode;

/** A search leaves out ways of a store that make no difference: who tries every single one gets no other answers. */
final class StoreChoicesTest {
    private record Request(String client, ObjectNode body) {
        static Request draw(RandomGenerator random) {
            var body = Json.MAPPER.createObjectNode();
            body.put("type", List.of("read", "write", "cas").get(random.nextInt(3)));
            body.put("key", random.nextInt(2)).put("value", random.nextInt(2));
            body.put("from", random.nextInt(2)).put("to", random.nextInt(2));
            return new Request("n" + random.nextInt(2), body.put("create_if_not_exists", random.nextBoolean()));
        }
    }

    /** Its wheels are the choices of a run, and the last one turns fastest. */
    private static final class Odometer {
        private final List<int[]> wheels = new ArrayList<>(); // choice, and how many there are
        private int choices;

        int choose(int ways) {
            if (choices == wheels.size()) wheels.add(new int[] {0, ways});
            return wheels.get(choices++)[0];
        }

        boolean turns() {
            choices = 0;
            while (!wheels.isEmpty() && ++wheels.getLast()[0] == wheels.getLast()[1]) wheels.removeLast();
            return !wheels.isEmpty();
        }
    }

    private static Choice searched(Odometer odometer) {
        var scheduler = new Scheduler(possible -> odometer.choose(possible.size()), new Mishap.None(), Recorder.NONE);
        scheduler.explore(() -> false, () -> {});
        return scheduler.choiceOf("store").orElseThrow();
    }

    private static Set<String> answers(String store, List<Request> requests, boolean isSearched) {
        var odometer = new Odometer();
        var answers = new TreeSet<String>();
        do {
            Choice choice = isSearched ? searched(odometer) : (ways, effect) -> odometer.choose(ways);
            Service service = store.equals("seq-kv") ? new SeqKvService(choice) : new LwwKvService(choice);
            answers.add(requests.stream()
                    .map(request -> service.handle(request.client, request.body).toString())
                    .collect(Collectors.joining("\n")));
        } while (odometer.turns());
        return answers;
    }

    @ParameterizedTest
    @CsvSource({"seq-kv, 100, 6", "lww-kv, 20, 4"})
    void loseNoAnswers(String store, int scripts, int operations) {
        var random = new SplittableRandom(1);
        for (int i = 0; i < scripts; i++) {
            var requests = Stream.generate(() -> Request.draw(random))
                    .limit(operations)
                    .toList();
            assertEquals(answers(store, requests, false), answers(store, requests, true), requests::toString);
        }
    }
}
