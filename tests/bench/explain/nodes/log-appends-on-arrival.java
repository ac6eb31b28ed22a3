import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import node.Node;
import node.Notice;
import node.Request;

/** A replica appends copies in the order in which they arrive. */
final class Stage5c extends Node {
    record Send(String key, int msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<Entry>> msgs) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Entry(long offset, int msg) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    record Copy(String key, Entry entry) implements Notice {}

    record Commits(Map<String, Long> offsets) implements Notice {}

    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    Stage5c() {
        on(Send.class, request -> {
            var owner = nodes().get(Math.floorMod(request.key().hashCode(), nodes().size()));
            if (!owner.equals(id())) {
                return rpc(owner, request);
            }
            var entry = new Entry(logOf(request.key()).size(), request.msg());
            logOf(request.key()).add(entry);
            peers().forEach(peer -> send(peer, new Copy(request.key(), entry)));
            return new SendOk(entry.offset());
        });
        on(Copy.class, copy -> {
            logOf(copy.key()).add(copy.entry());
        });
        on(Poll.class, request -> {
            var pages = new HashMap<String, List<Entry>>();
            request.offsets().forEach((key, from) -> {
                var log = logOf(key);
                if (from < log.size()) {
                    pages.put(key, List.copyOf(log.subList(from.intValue(), log.size())));
                }
            });
            return new PollOk(pages);
        });
        every(Duration.ofSeconds(1), () -> peers().forEach(peer -> send(peer, new Commits(committed))));
        on(Commits.class, commits -> {
            commits.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
        });
        on(CommitOffsets.class, request -> {
            request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(
                ListCommittedOffsets.class,
                request -> new ListCommittedOffsetsOk(request.keys().stream()
                        .distinct()
                        .filter(committed::containsKey)
                        .collect(Collectors.toMap(key -> key, committed::get))));
    }

    private List<Entry> logOf(String key) {
        return logs.computeIfAbsent(key, k -> new ArrayList<>());
    }

    void main() {
        serve();
    }
}
