package bench.steps;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Turns the entries that one incarnation stores into steps. */
record EntrySteps(Replica node, Referee referee, FieldSteps fields, boolean membersChange) {
    private static final Set<String> CLIENT_OPERATIONS = Set.of("read", "write", "cas");

    void storing(long index, Reflected stored, NodeTask task) {
        Entry entry = read(index, stored);
        if (referee.story().isKept()) {
            String verb = index <= node.log().lastIndex() ? "cuts its log to store " : "stores ";
            List<String> topics = task.isRecovery() ? List.of() : topicsOf(entry.position());
            referee.story().add(task.note(verb + entry.position(), Optional.empty()), topics);
        }
        if (task.isRecovery()) {
            referee.judge(new Step.Reloaded(node, entry));
            return;
        }
        task.hasChangedLog = true;
        fields.reacted(task, "log");
        if (task.type().equals("append_entries")) {
            referee.judge(new Step.Copied(node, entry, endOfMessage(task)));
        } else if (node.group().original(entry.position()).filter(entry::equals).isEmpty()) {
            created(entry);
        }
        node.promises().releaseAfter(entry.previous());
    }

    private List<String> topicsOf(Position entry) {
        return node.group().original(entry).isPresent()
                ? List.of(Story.log(node.id()))
                : List.of(Story.log(node.id()), Story.entry(node.group(), entry));
    }

    private static Position endOfMessage(NodeTask task) {
        JsonNode entries = task.field("entries");
        long term = entries.path(entries.size() - 1).path("term").asLong(Log.NO_TERM);
        return new Position(task.field("prev_log_index").asLong(0) + entries.size(), term);
    }

    private void created(Entry entry) {
        referee.judge(new Step.Created(node, entry));
        entry.members()
                .filter(members -> !members.equals(node.configurations().getLast()))
                .ifPresent(members -> referee.judge(new Step.ChangeBegun(node, node.configurations(), members)));
        node.group().created(entry);
    }

    private Entry read(long index, Reflected stored) {
        Optional<?> content = stored.get("command").as(Optional.class);
        Optional<Reflected> command = content.map(Reflected::new);
        return new Entry(
                new Position(index, stored.number("term")),
                node.log().at(index - 1),
                command.map(each -> each.text("session") + " " + each.number("sequence"))
                        .orElse(""),
                membersChange ? command.flatMap(each -> membersIn(each.get("operation"))) : Optional.empty());
    }

    private Optional<Set<String>> membersIn(Reflected operation) {
        String name = operation.text("name");
        List<?> arguments = operation.list("arguments");
        if (name.equals("configure")
                && arguments.size() == 1
                && arguments.getFirst() instanceof JsonNode json
                && json.size() == 2
                && !json.path("members").isEmpty()) {
            return Optional.of(new TreeSet<>(json.path("members")
                    .valueStream()
                    .map(member -> member.asString(""))
                    .toList()));
        }
        if (!CLIENT_OPERATIONS.contains(name)) {
            referee.doWithout(Starter.CONFIGURATIONS, "put operations of their own into the log");
        }
        return Optional.empty();
    }
}
