package bench.story.facts;

import bench.history.History;
import bench.history.Operation;
import bench.story.facts.Facts.Arrival;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Loss;
import bench.story.facts.Facts.Task;
import bench.story.facts.Facts.Thrown;
import bench.trace.Event;
import bench.trace.Place;
import bench.world.faults.Act;
import bench.world.faults.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import node.RpcError;

/** A trace, read once from its beginning to its end, and put down by what it is and what it belongs to. */
final class Reading {
    /** What two messages have in common when one says again what the other said. */
    record Saying(String src, String dest, String content) {
        static Saying of(Letter letter) {
            return new Saying(letter.src(), letter.dest(), Words.content(letter.body()));
        }
    }

    /** What tells a request from all others. */
    record RequestId(String src, String dest, String number) {}

    /** How a node's log begins to tell of an exception that is none of those that answer a request. */
    private static final Pattern EXCEPTION = Pattern.compile("^(?!node\\.)[\\w.]*\\.(\\w+(?:Exception|Error))\\b");

    final List<Letter> letters = new ArrayList<>();
    final List<Loss> losses = new ArrayList<>();
    final List<Change> changes = new ArrayList<>();
    final List<Await> awaits = new ArrayList<>();
    final List<Thrown> thrown = new ArrayList<>();
    final Set<Task> endedByError = new HashSet<>();
    final List<Deed> deeds = new ArrayList<>();
    final Map<Integer, Letter> lettersByNumber = new HashMap<>();
    final Map<Integer, Task> tasks = new HashMap<>(); // by number
    final Map<Saying, List<Letter>> repetitions = new HashMap<>();
    final Map<RequestId, List<Letter>> answers = new HashMap<>();
    final Map<Letter, List<Arrival>> arrivals = new HashMap<>();
    final Map<Letter, Loss> lossesByLetter = new HashMap<>();
    final Map<Letter, Act> mishaps = new HashMap<>(); // what befell a single message
    final Map<Letter, Deed> deedsByRequest = new HashMap<>();
    final Map<Deed, List<Letter>> requestsByDeed = new HashMap<>();
    final Map<Task, List<Change>> changesByTask = new HashMap<>();
    final Map<Task, List<Letter>> lettersByTask = new HashMap<>();
    final Map<Task, Place> lastPlaces = new HashMap<>();
    final Map<String, List<Integer>> crashes = new HashMap<>(); // positions, by node
    private final List<Event> events;
    private final Set<Integer> hidden;
    private Task running; // whose the events are that come

    /** @param hidden positions of what is not to be spoken of */
    Reading(History<?> history, List<Event> events, Set<Integer> hidden) {
        this.events = events;
        this.hidden = hidden;
        var operations = new HashMap<Integer, Operation<?>>(); // by index of their invocation
        for (var operation : history.operations())
            operations.put(operation.invocation().index(), operation);
        var open = new HashMap<Object, Integer>(); // the operation of a client, the await of a task, that has not ended
        for (int position = 0; position < events.size(); position++) read(position, operations, open);
        for (var deed : deeds)
            for (var request : requestsByDeed.getOrDefault(deed, List.of())) deedsByRequest.put(request, deed);
    }

    private void read(int position, Map<Integer, Operation<?>> operations, Map<Object, Integer> open) {
        switch (events.get(position)) {
            case Event.Invoked(long time, int op, String client, String server) -> {
                open.put(client, deeds.size());
                deeds.add(new Deed(position, time, operations.get(op), client, server, Integer.MAX_VALUE));
            }
            case Event.Completed(long time, int op, String client) -> {
                int index = open.remove(client);
                var deed = deeds.get(index);
                deeds.set(
                        index,
                        new Deed(deed.position(), deed.nanos(), deed.operation(), client, deed.server(), position));
            }
            case Event.Sent sent -> {
                var letter = read(position, sent);
                if (open.containsKey(letter.src())) add(requestsByDeed, deeds.get(open.get(letter.src())), letter);
            }
            case Event.Received(long time, int message, int number, String node) -> {
                var letter = lettersByNumber.get(message);
                var task = new Task(position, time, number, node, letter, null);
                tasks.put(number, task);
                running = task;
                add(arrivals, letter, new Arrival(position, time, letter, task));
            }
            case Event.Woke(long time, int number, String node, Optional<Integer> by) -> {
                running = new Task(
                        position, time, number, node, null, by.map(tasks::get).orElse(null));
                tasks.put(number, running);
            }
            case Event.Lost(long time, int message, Act act) -> {
                var loss = new Loss(position, time, lettersByNumber.get(message), act);
                lossesByLetter.put(loss.letter(), loss);
                if (!hidden.contains(loss.letter().position())) losses.add(loss);
            }
            case Event.Changed(
                    long time,
                    int number,
                    String node,
                    String field,
                    var before,
                    var after,
                    Place place) -> {
                var task = tasks.get(number);
                var change = new Change(position, time, task, node, field, before, after, place);
                if (hidden.contains(position)) return;
                changes.add(change);
                add(changesByTask, task, change);
            }
            case Event.Awaits(long time, int task, String node, Optional<Place> place) -> {
                open.put(task, awaits.size());
                awaits.add(new Await(
                        position, time, tasks.get(task), place.orElse(null), Integer.MAX_VALUE, Long.MAX_VALUE));
            }
            case Event.Resumes(long time, int task, String node) -> {
                running = tasks.get(task);
                int index = open.remove(task);
                var await = awaits.get(index);
                awaits.set(
                        index, new Await(await.position(), await.nanos(), await.task(), await.place(), position, time));
            }
            case Event.Ended(long time, int task, String node, Optional<Place> place) ->
                place.ifPresent(line -> lastPlaces.put(tasks.get(task), line));
            case Event.Logged(long time, String node, String line, var where) -> {
                var exception = EXCEPTION.matcher(line);
                if (running == null || !running.node().equals(node)) return;
                if (exception.find() && !hidden.contains(position))
                    thrown.add(new Thrown(position, running, exception.group(1)));
                if (line.startsWith(RpcError.class.getName())) endedByError.add(running);
            }
            case Event.Befell(long time, int message, Act act) -> mishaps.put(lettersByNumber.get(message), act);
            case Event.Began(long time, var act) -> {
                if (act.effect() instanceof Effect.Crash(var node)) add(crashes, node, position);
            }
            case Event.Over _, Event.Unseen _, Event.Signalled _, Event.Threw _ -> {}
        }
    }

    private Letter read(int position, Event.Sent sent) {
        var content = sent.content();
        var letter = new Letter(
                position,
                sent.timeNanos(),
                sent.message(),
                content.src(),
                content.dest(),
                content.body(),
                sent.task().map(tasks::get).orElse(null),
                sent.place().orElse(null));
        lettersByNumber.put(letter.number(), letter);
        add(repetitions, Saying.of(letter), letter);
        if (letter.isAnswer()) add(answers, asked(letter), letter);
        if (isLetThrough(letter)) endedByError.add(letter.task());
        if (hidden.contains(position)) return letter;
        letters.add(letter);
        if (letter.task() != null) add(lettersByTask, letter.task(), letter);
        return letter;
    }

    /** Whether a handler answers with the error that its last request came to. */
    private boolean isLetThrough(Letter answer) {
        var asked = lettersByTask.getOrDefault(answer.task(), List.of());
        return answer.passesOnErrorOf()
                .filter(another ->
                        !asked.isEmpty() && another.equals(asked.getLast().dest()))
                .isPresent();
    }

    static RequestId asks(Letter request) {
        return new RequestId(
                request.src(), request.dest(), request.body().path("msg_id").toString());
    }

    private static RequestId asked(Letter answer) {
        return new RequestId(
                answer.dest(), answer.src(), answer.body().path("in_reply_to").toString());
    }

    private static <K, V> void add(Map<K, List<V>> lists, K key, V value) {
        lists.computeIfAbsent(key, k -> new ArrayList<>()).add(value);
    }
}
