package tools.measure;

import bench.launch.Others;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import node.LineReader;
import node.Message;
import tools.jackson.databind.node.ObjectNode;

/** Nodes as running processes, to be measured together. What they say to each other and to services is carried at once. */
final class Cluster implements AutoCloseable {
    private static final Duration LONGEST_ANSWER = Duration.ofSeconds(30);
    private static final Duration LONGEST_LIFE = Duration.ofMinutes(20);
    private static final int LONGEST_LINE_BYTES = 1 << 28;
    private static final String CLIENT = "c1";

    /** @param body the inside of a JSON object, without a {@code msg_id} */
    record Question(String node, String body) {}

    /** @param unread what others said to the node: one that is slow to read must not hold them up */
    private record Member(String id, PipedNode node, BlockingQueue<byte[]> unread) {}

    private final SequencedMap<String, Member> members = new LinkedHashMap<>();
    private final Map<Long, CompletableFuture<ObjectNode>> asked = new ConcurrentHashMap<>(); // by msg_id
    private final Others services = new Others();
    private long lastMsgId;

    /** Starts {@code count} nodes, and waits until all are initialised. */
    Cluster(List<String> command, int count) throws IOException {
        try {
            for (int i = 0; i < count; i++) {
                var member = new Member("n" + i, new PipedNode(command, LONGEST_LIFE), new LinkedBlockingQueue<>());
                members.put(member.id, member);
            }
            for (var member : members.values()) {
                start(member, "stdout", () -> carry(member));
                start(member, "stdin", () -> tell(member));
            }
            var all = nodes().stream().map(id -> '"' + id + '"').collect(Collectors.joining(","));
            ask(nodes().stream()
                    .map(id ->
                            new Question(id, "\"type\":\"init\",\"node_id\":\"" + id + "\",\"node_ids\":[" + all + "]"))
                    .toList());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** The ids of all nodes. */
    List<String> nodes() {
        return List.copyOf(members.keySet());
    }

    /**
     * Asks all at once.
     *
     * @return the bodies of the answers, in the order of the questions
     * @throws IOException where one is an error, or does not come
     */
    List<ObjectNode> ask(List<Question> questions) throws IOException {
        var answers = new ArrayList<CompletableFuture<ObjectNode>>();
        for (var question : questions) {
            var answer = new CompletableFuture<ObjectNode>();
            asked.put(++lastMsgId, answer);
            answers.add(answer);
            var line = "{\"src\":\"" + CLIENT + "\",\"dest\":\"" + question.node + "\",\"body\":{\"msg_id\":"
                    + lastMsgId + "," + question.body + "}}";
            members.get(question.node).unread.add(line.getBytes(StandardCharsets.UTF_8));
        }
        var bodies = new ArrayList<ObjectNode>();
        for (int i = 0; i < answers.size(); i++) bodies.add(await(questions.get(i), answers.get(i)));
        return bodies;
    }

    private static ObjectNode await(Question question, CompletableFuture<ObjectNode> answer) throws IOException {
        try {
            var body = answer.get(LONGEST_ANSWER.toSeconds(), TimeUnit.SECONDS);
            if (!body.path("type").asString("").equals("error")) return body;
            throw new IOException(question.node + " received " + question.body + " and replied " + body);
        } catch (TimeoutException e) {
            throw new IOException(question.node + " received " + question.body + " and did not reply within "
                    + LONGEST_ANSWER.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while waiting for replies", e);
        }
    }

    /** The processor time that all nodes have used. */
    double cpuMicros() {
        return members.values().stream()
                .mapToDouble(member -> member.node.cpu().toNanos() / 1e3)
                .sum();
    }

    /** The resident memory of the node that has the most, in MB. */
    double residentMegabytes() throws IOException {
        double most = 0;
        for (var member : members.values()) most = Math.max(most, member.node.residentMegabytes());
        return most;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Whoever waits for an answer learns that a stream has ended. */
    private void start(Member member, String stream, Work work) {
        Thread.ofPlatform().daemon().name(member.id + " " + stream).start(() -> {
            var end = new IOException(member.id + " has closed its " + stream);
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                end.initCause(e);
            }
            asked.values().forEach(answer -> answer.completeExceptionally(end));
        });
    }

    /** Brings what a node says to whom it is for. */
    private void carry(Member from) throws IOException {
        var lines = new LineReader(from.node.output(), LONGEST_LINE_BYTES);
        for (List<byte[]> batch; (batch = lines.next()) != null; ) for (var line : batch) carry(from, line);
    }

    private void carry(Member from, byte[] line) {
        Message message;
        try {
            message = Message.parse(line, 0, line.length);
        } catch (IllegalArgumentException e) {
            return; // java has its own things to say, too
        }
        var to = members.get(message.dest());
        if (to != null) to.unread.add(line);
        else if (message.dest().equals(CLIENT)) answered(message);
        else serve(from, line);
    }

    /** A second answer is for nobody. */
    private void answered(Message answer) {
        var question = answer.inReplyTo() == null ? null : asked.remove(answer.inReplyTo());
        if (question != null) question.complete(answer.body());
    }

    private synchronized void serve(Member member, byte[] line) {
        services.answer(line).ifPresent(answer -> member.unread.add(answer.toBytes()));
    }

    private static void tell(Member to) throws IOException, InterruptedException {
        while (true) {
            var line = to.unread.poll();
            if (line == null) {
                to.node.input().flush();
                line = to.unread.take();
            }
            to.node.input().write(line);
            to.node.input().write('\n');
        }
    }

    @Override
    public void close() {
        members.values().forEach(member -> member.node.close());
    }
}
