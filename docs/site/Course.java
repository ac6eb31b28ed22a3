package site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The order of the book. */
public final class Course {
    /** The stage that runs only as real processes. */
    public static final String CAPSTONE = "7";

    private Course() {}

    /**
     * A part of the book.
     *
     * @param entries what it has, whether written or not
     */
    public record Part(String title, List<Entry> entries) {}

    /**
     * A page of the book.
     *
     * @param name of the page, {@code 3d} for {@code 3d.html}
     * @param title as the map has it
     * @param asks of a stage, what; of other pages nothing
     * @param teaches the idea of a stage or a concept page; empty for other pages
     * @param source from the clone's top folder
     */
    public record Entry(String name, String title, String asks, String teaches, Path source) {
        public boolean isChapter() {
            return stage().equals(Optional.of(name));
        }

        /** Returns the stage of a chapter, or of a page such as {@code 5c-watermark} that continues a chapter. */
        public Optional<String> stage() {
            return source.startsWith("challenges") ? Optional.of(name.split("-")[0]) : Optional.empty();
        }

        /** Whether this is on the reading path: a chapter, or a page between two chapters. */
        boolean isLesson() {
            return !teaches.isEmpty();
        }

        /** Whether this is the chapter of a stage that runs in the simulator, and so has scores and variants. */
        public boolean isSimulated() {
            return isChapter() && !name.equals(CAPSTONE);
        }

        public Path answer() {
            return Path.of("challenges", name + ".java");
        }

        @Override
        public String toString() {
            return name;
        }

        boolean isWritten(Path root) {
            return Files.exists(root.resolve(source));
        }
    }

    public static final List<Part> PARTS = List.of(
            new Part(
                    "Start here",
                    List.of(
                            page("index", "Introduction"),
                            page("setup", "Setup"),
                            page("workshop", "The workshop"),
                            page("cheat-sheet", "Cheat sheet"),
                            page("reading-a-run", "Reading and debugging a run"),
                            page("play", "Breaking a cluster by hand"))),
            new Part(
                    "Echo",
                    List.of(stage(
                            "1",
                            "Echo",
                            "Reply with the value that the client sent.",
                            "a node is a set of message handlers"))),
            new Part(
                    "Unique IDs",
                    List.of(stage(
                            "2", "Unique IDs", "Generate unique IDs, even during partitions.", "avoid coordination"))),
            new Part(
                    "Broadcast",
                    List.of(
                            stage(
                                    "3a",
                                    "Single node",
                                    "Store broadcast values and return them.",
                                    "a set makes adding idempotent"),
                            stage("3b", "Multiple nodes", "Deliver every value to five nodes.", "send to every peer"),
                            concept(
                                    "networks-and-faults",
                                    "Networks and faults",
                                    "a timeout leaves the outcome unknown"),
                            stage(
                                    "3c",
                                    "Fault tolerance",
                                    "Deliver every value despite partitions.",
                                    "retry until acknowledged"),
                            stage(
                                    "3d",
                                    "Efficiency I",
                                    "Reach 25 nodes quickly, with under 30 messages per operation.",
                                    "a star, with batching at the hub"),
                            stage(
                                    "3e",
                                    "Efficiency II",
                                    "Use under 20 messages per operation, with more time.",
                                    "batch at the leaves too"))),
            new Part(
                    "Counter",
                    List.of(
                            concept("consistency-models", "Consistency models", "which histories a store may produce"),
                            stage(
                                    "4",
                                    "Grow-only counter",
                                    "Keep a shared counter in a store that may return stale values.",
                                    "a G-counter, merged by maximum"))),
            new Part(
                    "Log",
                    List.of(
                            stage(
                                    "5a",
                                    "Single node",
                                    "Keep Kafka-style logs on one node.",
                                    "an offset is a position in a list"),
                            stage(
                                    "5b",
                                    "Multiple nodes",
                                    "Keep each log in the same order on two nodes.",
                                    "claim a slot that is written once"),
                            stage(
                                    "5c",
                                    "Efficiency",
                                    "Keep the same logs with as few messages as possible.",
                                    "cache only what cannot change"),
                            sequel("5c-writer", "One writer", "one node claims the slots for all"),
                            sequel("5c-owners", "Owners", "one owner per key"),
                            concept("time-and-clocks", "Time and clocks", "order events without a shared clock"),
                            sequel("5c-watermark", "The watermark", "Lamport offsets and a stable prefix"),
                            concept("load", "Load", "queues, capacity and retry storms"),
                            sequel("5c-choosing", "Choosing a design", "each guarantee has its price"))),
            new Part(
                    "Transactions",
                    List.of(
                            stage(
                                    "6a",
                                    "Single node",
                                    "Run read and write transactions on one node.",
                                    "run one transaction at a time"),
                            stage(
                                    "6b",
                                    "Read uncommitted",
                                    "Replicate transactions and stay available during partitions.",
                                    "last-writer-wins replication"),
                            stage(
                                    "6c",
                                    "Read committed",
                                    "Stay available and prevent dirty reads.",
                                    "install writes atomically, with their causes"))),
            new Part(
                    "A real broker",
                    List.of(stage(
                            CAPSTONE,
                            "A real broker",
                            "Keep stage 5's logs with real sockets, disks and crashes.",
                            "Raft for the data, gossip for the membership"))),
            new Part(
                    "Raft",
                    List.of(
                            stage(
                                    "8a",
                                    "Leader election",
                                    "Elect at most one leader per term.",
                                    "one vote per term, and a majority"),
                            stage(
                                    "8b",
                                    "A replicated log",
                                    "Build a linearizable key-value store.",
                                    "commit on a majority, and elect only a complete log"),
                            stage(
                                    "8c",
                                    "Persistence",
                                    "Keep the store through crashes and power loss.",
                                    "sync before you promise"),
                            stage(
                                    "8d",
                                    "Snapshots",
                                    "Keep the store on a small disk.",
                                    "replace the start of the log with its result"),
                            stage(
                                    "8e",
                                    "Membership changes",
                                    "Replace every server while the store keeps serving.",
                                    "add or remove one server at a time"))),
            new Part(
                    "Shards",
                    List.of(
                            stage(
                                    "9a",
                                    "Several Raft groups",
                                    "Divide a store among several Raft groups.",
                                    "different keys can have different logs"),
                            stage(
                                    "9b",
                                    "Moving a shard",
                                    "Move a shard while clients use it.",
                                    "freeze, install and delete, under a number"),
                            stage(
                                    "9c",
                                    "Two-phase commit",
                                    "Run transactions across shards.",
                                    "lock, vote, and replicate the decision"))),
            new Part(
                    "Guides",
                    List.of(
                            page("gallery", "Field guide to bugs"),
                            page("the-kernel", "The kernel"),
                            page("other-languages", "Other languages"),
                            page("testing", "Testing your own protocol"),
                            page("real-network", "Running on a real network"),
                            page("replicated-service", "Replicating your own service"),
                            page("broker", "The broker"),
                            page("teaching", "Teaching a class"),
                            page("carrying-on", "Extending the project"))),
            new Part(
                    "Reference",
                    List.of(
                            page("commands", "Commands"),
                            page("formats", "File formats"),
                            page("how-the-judge-works", "How the judge works"),
                            page("measured/scores", "Scores"),
                            page("measured/figures", "Speed and accuracy"),
                            page("measured/caught", "What the judge catches"),
                            page("glossary", "Glossary"),
                            new Entry("changelog", "Changelog", "", "", Path.of("CHANGELOG.adoc")))));

    private static Entry stage(String id, String title, String asks, String teaches) {
        return new Entry(id, title, asks, teaches, Path.of("challenges", id + ".adoc"));
    }

    private static Entry sequel(String name, String title, String teaches) {
        return new Entry(name, title, "", teaches, Path.of("challenges", name + ".adoc"));
    }

    private static Entry concept(String name, String title, String teaches) {
        return new Entry(name, title, "", teaches, Path.of("docs", name + ".adoc"));
    }

    private static Entry page(String path, String title) {
        var source = Path.of("docs", path + ".adoc");
        return new Entry(path.substring(path.lastIndexOf('/') + 1), title, "", "", source);
    }

    /** The pages that are written, in the book's order. */
    public static List<Entry> written(Path root) {
        return entries().filter(entry -> entry.isWritten(root)).toList();
    }

    static List<String> stageNames() {
        return entries().filter(Entry::isChapter).map(Entry::name).toList();
    }

    static Optional<Part> part(Entry entry) {
        return PARTS.stream().filter(part -> part.entries().contains(entry)).findFirst();
    }

    /** With the part that it belongs to: {@code Broadcast: Single node}. */
    static String fullTitle(Entry entry) {
        var part = part(entry).map(Part::title).orElse("");
        return entry.isChapter() && !part.equals(entry.title()) ? part + ": " + entry.title() : entry.title();
    }

    /** The stage whose measurements this page shows, if it is a chapter or continues one. */
    static Optional<String> stageOf(Path page) {
        return entries()
                .filter(entry -> entry.source().equals(page))
                .findFirst()
                .flatMap(Entry::stage);
    }

    /** The answer to the stage whose chapter this is, written or not. */
    static Optional<Path> answerOf(Path chapter) {
        return entries()
                .filter(entry -> entry.isChapter() && entry.source().equals(chapter))
                .map(Entry::answer)
                .findFirst();
    }

    private static Stream<Entry> entries() {
        return PARTS.stream().flatMap(part -> part.entries().stream());
    }

    /**
     * The pages that are written, or of them those named.
     *
     * @throws Book.Refusal where one of them is none
     */
    static List<Entry> named(Path root, List<String> names) {
        var chapters = written(root);
        for (var name : names)
            if (chapters.stream().noneMatch(chapter -> chapter.name().equals(name)))
                throw new Book.Refusal("there is no page " + name + "; choose one of "
                        + String.join(", ", chapters.stream().map(Entry::name).toList()));
        return chapters.stream()
                .filter(chapter -> names.isEmpty() || names.contains(chapter.name()))
                .toList();
    }
}
