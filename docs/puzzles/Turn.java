package puzzles;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A move, with the positions before and after it. It puts the difference into words. */
record Turn(Position before, Move move, Position after) {
    /** Returns what the page says below the moves. That is empty for an idle move on which the setup has no remark. */
    String describe(Setup setup) {
        var sentences = new ArrayList<>(setup.remarksOn(this));
        if (move.kind() == Move.Kind.DROP) {
            sentences.add("The message is lost.");
        }
        sentences.addAll(describeFields(setup.wording));
        newResults().forEach(result -> sentences.add(result + "."));
        sentences.addAll(describeNewMessages());
        return String.join(" ", sentences);
    }

    /** Whether this is a move of the given kind that shows no new value, reply or message. */
    boolean isIdle(Move.Kind kind) {
        return move.kind() == kind
                && before.fields().equals(after.fields())
                && newResults().isEmpty()
                && !sends();
    }

    boolean sends() {
        return !describeNewMessages().isEmpty();
    }

    boolean changes(String fieldName) {
        return changedFields().stream().anyMatch(field -> field.name().equals(fieldName));
    }

    boolean hasReplyWith(String text) {
        return newResults().stream().anyMatch(result -> result.contains(text));
    }

    private List<String> newResults() {
        return without(after.results(), before.results());
    }

    private List<Position.Field> changedFields() {
        return without(after.fields(), before.fields());
    }

    private List<String> describeNewMessages() {
        boolean removesSubject = move.kind() == Move.Kind.DELIVER || move.kind() == Move.Kind.DROP;
        List<String> stillWaiting = before.flights().stream()
                .filter(flight -> !(removesSubject && flight.name().equals(move.subject())))
                .map(Turn::describeSending)
                .toList();
        return without(after.flights().stream().map(Turn::describeSending).toList(), stillWaiting);
    }

    private static String describeSending(Position.Flight flight) {
        return flight.from() + " sends " + flight.type() + " to " + flight.to() + ".";
    }

    /** Returns one sentence for each server that has changed. */
    private List<String> describeFields(Wording wording) {
        Stream<Position.Field> removed =
                before.fields().stream().filter(field -> find(field, after).isEmpty());
        var byServer = new TreeMap<String, List<String>>();
        for (Position.Field field :
                Stream.concat(changedFields().stream(), removed).toList()) {
            byServer.computeIfAbsent(field.server(), _ -> new ArrayList<>()).add(describeField(field, wording));
        }
        return byServer.entrySet().stream()
                .map(server -> server.getKey() + ": " + String.join(", ", server.getValue()) + ".")
                .toList();
    }

    private String describeField(Position.Field field, Wording wording) {
        List<String> elements = find(field, after).map(Position.Field::elements).orElse(List.of());
        if (field.name().equals(Fields.Derived.AWAITED_REPLIES.fieldName)) {
            return elements.isEmpty() ? "awaits no reply" : field.name() + " " + elements.getFirst();
        }
        return field.name() + " " + describeChange(field, elements, wording);
    }

    private String describeChange(Position.Field field, List<String> elements, Wording wording) {
        if (elements.isEmpty()) {
            return "= none";
        }
        if (!field.isCollection()) {
            return "= " + elements.getFirst();
        }
        List<String> oldElements =
                find(field, before).map(Position.Field::elements).orElse(List.of());
        List<String> added = without(elements, oldElements);
        if (!added.isEmpty() && elements.containsAll(oldElements)) {
            return "gains " + added.stream().map(wording::describe).collect(joining(" and "));
        }
        return "= " + elements.stream().map(wording::describe).toList();
    }

    private static Optional<Position.Field> find(Position.Field wanted, Position position) {
        return position.fields().stream()
                .filter(field ->
                        field.server().equals(wanted.server()) && field.name().equals(wanted.name()))
                .findFirst();
    }

    /** Removes one occurrence for each of the unwanted values. */
    private static <T> List<T> without(List<T> values, List<T> unwanted) {
        var rest = new ArrayList<>(values);
        unwanted.forEach(rest::remove);
        return rest;
    }
}
