package bench.steps;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a command did to one shard, in the first member of a group that applied it.
 *
 * @param name that of its record, such as {@code Freeze}
 * @param reply is absent if the group refused the command
 */
record AppliedCommand(
        int group,
        String name,
        JsonNode request,
        Optional<Reflected> reply,
        ShardState before,
        ShardState after,
        Ownership ownership,
        Transactions transactions)
        implements Step {
    int shard() {
        return before.number();
    }

    boolean isPartOfMove() {
        return request.path("next").has("number");
    }

    long move() {
        return request.path("next").path("number").asLong(0);
    }

    boolean changesData() {
        return !before.differences(after).isEmpty();
    }

    boolean takesOver() {
        return !before.isOwned() && after.isOwned();
    }

    boolean freezes() {
        return before.isOwned() && !after.isOwned();
    }

    boolean servesClient() {
        return (name.equals("Execute") && reply.isPresent()) || commitsAtOnce() || votesYes();
    }

    /** Returns the id of the command's transaction, or the empty string. */
    String id() {
        return (request.has("transaction") ? request.path("transaction") : request)
                .path("id")
                .asString("");
    }

    JsonNode steps() {
        return request.path("transaction").path("steps");
    }

    Transactions.Attempt attempt() {
        return transactions.attempt(id());
    }

    boolean isPartOfCommit() {
        return after.isOwned() && reply.isPresent() && (name.equals("Prepare") || name.equals("Decide"));
    }

    boolean votesYes() {
        return name.equals("Prepare")
                && reply.isPresent()
                && reply.get().get("yes").as(Boolean.class);
    }

    boolean commitsAtOnce() {
        return name.equals("CommitAtOnce") && reply.isPresent();
    }

    /** A repeated command admits nothing. */
    boolean admitsTransaction() {
        return (votesYes() && !attempt().isDecided()) || (commitsAtOnce() && changesData());
    }

    Optional<String> conflictingHolder() {
        return after.prepared().keySet().stream()
                .map(Object::toString)
                .filter(holder ->
                        !holder.equals(id()) && transactions.attempt(holder).conflictsWith(attempt(), shard()))
                .findFirst();
    }

    /** Returns this shard's decision on the transaction, or the empty string. */
    String decision() {
        return after.decisionOn(id());
    }

    boolean decides() {
        return !decision().isEmpty() && !decision().equals(before.decisionOn(id()));
    }

    @Override
    public String actor() {
        return "Group " + group;
    }

    @Override
    public List<String> topics() {
        if (id().isEmpty() || !before.isOwned()) {
            return List.of(Story.moves(shard()));
        }
        return Stream.concat(Stream.of(id()), conflictingHolder().stream())
                .map(Story::transaction)
                .toList();
    }

    /** Returns the command in a few words. */
    String describe() {
        String details;
        if (isPartOfMove()) {
            details = "move " + move() + " to group " + request.path("next").path("owner");
        } else if (id().isEmpty()) {
            JsonNode operation = request.path("command").path("operation");
            details = operation.path("name").asString("") + " " + operation.path("arguments");
        } else {
            details = id() + " " + request.path("proposal").asString("");
        }
        return name + " shard " + shard() + (details.isBlank() ? "" : ", " + details.strip());
    }

    String effect() {
        if (takesOver() || freezes()) {
            return takesOver() ? "begins to serve it" : "stops serving it";
        } else if (decides()) {
            return "decides " + decision();
        } else if (changesData() && !votesYes()) {
            return (name.equals("Delete") ? "deletes " : "changes ") + String.join(", ", before.differences(after));
        } else if (reply.isEmpty()) {
            return "refused";
        } else if (name.equals("Prepare")) {
            return votesYes() ? "votes yes" : "votes no";
        }
        return servesClient() ? "serves it" : "no change";
    }
}
