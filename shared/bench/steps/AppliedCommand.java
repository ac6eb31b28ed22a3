package bench.steps;

import bench.source.Starter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a command did to one shard, in the first member of a group that applied it.
 *
 * @param name that of its record, such as {@code Freeze}
 * @param type is {@code UNKNOWN} unless the judge can read the command
 * @param reply is absent if the group refused the command
 */
record AppliedCommand(
        int group,
        String name,
        Starter type,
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
        return request.path(Starter.NEXT.json()).has(Starter.NUMBER.json());
    }

    long move() {
        return request.path(Starter.NEXT.json()).path(Starter.NUMBER.json()).asLong(0);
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
        return (type == Starter.EXECUTE && reply.isPresent()) || commitsAtOnce() || votesYes();
    }

    /** Returns the id of the command's transaction, or the empty string. */
    String id() {
        return (request.has(Starter.TRANSACTION.json()) ? request.path(Starter.TRANSACTION.json()) : request)
                .path(Starter.ID.json())
                .asString("");
    }

    JsonNode steps() {
        return request.path(Starter.TRANSACTION.json()).path(Starter.STEPS.json());
    }

    Transactions.Attempt attempt() {
        return transactions.attempt(id());
    }

    boolean isPartOfCommit() {
        return after.isOwned() && reply.isPresent() && (type == Starter.PREPARE || type == Starter.DECIDE);
    }

    boolean votesYes() {
        return type == Starter.PREPARE
                && reply.isPresent()
                && reply.get().get(Starter.YES).as(Boolean.class);
    }

    boolean commitsAtOnce() {
        return type == Starter.COMMIT_AT_ONCE && reply.isPresent();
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
            details = "move " + move() + " to group "
                    + request.path(Starter.NEXT.json()).path(Starter.OWNER.json());
        } else if (id().isEmpty()) {
            JsonNode operation = request.path(Starter.COMMAND.json()).path(Starter.OPERATION.json());
            details = operation.path(Starter.NAME.json()).asString("") + " " + operation.path(Starter.ARGUMENTS.json());
        } else {
            details = id() + " " + request.path(Starter.PROPOSAL.json()).asString("");
        }
        return name + " shard " + shard() + (details.isBlank() ? "" : ", " + details.strip());
    }

    String effect() {
        if (takesOver() || freezes()) {
            return takesOver() ? "begins to serve it" : "stops serving it";
        } else if (decides()) {
            return "decides " + decision();
        } else if (changesData() && !votesYes()) {
            return (type == Starter.DELETE ? "deletes " : "changes ") + String.join(", ", before.differences(after));
        } else if (reply.isEmpty()) {
            return "refused";
        } else if (type == Starter.PREPARE) {
            return votesYes() ? "votes yes" : "votes no";
        }
        return servesClient() ? "serves it" : "no change";
    }
}
