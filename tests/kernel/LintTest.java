package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;

/** What is seen in a node's source that could make the same seed give another run. */
class LintTest {
    private static final String STATEMENTS = "void case%d(Echo m) { %s }\n";
    private static final String MEMBERS = "static class Case%d { %s }\n";

    /** Compiles all cases at once. Each keeps its own line, inside a method or a class of its own. */
    private static List<String> hazards(String wrapper, String cases) throws SourceProblem {
        var members = new StringBuilder();
        for (String line : cases.lines().toList()) {
            members.append(wrapper.formatted(members.length(), line));
        }
        return ScriptedNode.with(members + """
            enum Colour { RED, BLACK }
            static class Plain {}
            static class Hashed { public int hashCode() { return 7; } }
            static <K> int shard(K key, Object other) { return key.hashCode() + other.hashCode(); }
            Set<String> seen = new HashSet<>();
            """).hazards();
    }

    private static void assertEachLine(String wrapper, String what, String cases) throws SourceProblem {
        List<String> hazards = hazards(wrapper, cases);
        assertEquals(cases.lines().count(), hazards.size(), hazards::toString);
        for (int i = 0; i < hazards.size(); i++) {
            String hazard = hazards.get(i);
            assertTrue(hazard.startsWith("A.java:" + (6 + i) + " ") && hazard.contains(what), hazard);
        }
    }

    @Test
    void theMachinesClock() throws SourceProblem {
        assertEachLine(STATEMENTS, "reads the system clock; use now()", """
            var t = new Date() {};
            var t = Calendar.getInstance(Locale.FRANCE);
            """);
    }

    @Test
    void chanceThatNoSeedDecides() throws SourceProblem {
        assertEachLine(STATEMENTS, "randomness that the seed does not control; use random()", """
            var x = new Random() {};
            var x = java.security.SecureRandom.getSeed(8);
            var x = Stream.of("Random").map(java.util.random.RandomGenerator::of);
            """);
    }

    @Test
    void threads() throws SourceProblem {
        assertEachLine(STATEMENTS, "starts its own threads; use go() or every()", """
            new Thread(() -> {}).start();
            Thread.startVirtualThread(() -> {});
            Thread.ofVirtual().start(() -> {});
            var e = Executors.newVirtualThreadPerTaskExecutor();
            CompletableFuture.runAsync(() -> {});
            new CompletableFuture<Void>().orTimeout(5, TimeUnit.MILLISECONDS).exceptionally(e -> null);
            new CompletableFuture<Integer>().completeOnTimeout(5, 5, TimeUnit.MILLISECONDS);
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS).execute(seen::clear);
            new java.util.Timer();
            """);
    }

    @Test
    void blocking() throws SourceProblem {
        assertEachLine(STATEMENTS, "blocks its thread; use the node's sleep()", """
            try { Thread.sleep(5); } catch (InterruptedException e) {}
            try { TimeUnit.SECONDS.sleep(5); } catch (InterruptedException e) {}
            """);
    }

    @Test
    void stdout() throws SourceProblem {
        assertEachLine(STATEMENTS, "prints to stdout, which is reserved for outgoing messages; use log()", """
            System.out.println(m);
            IO.print(m);
            seen.forEach(System.out::println);
            seen.forEach(IO::println);
            """);
    }

    @Test
    void stdin() throws SourceProblem {
        assertEachLine(STATEMENTS, "reads stdin, which is reserved for incoming messages", """
            try { System.in.read(); } catch (java.io.IOException e) {}
            var in = new Scanner(System.in);
            var in = new java.io.FileInputStream(java.io.FileDescriptor.in);
            IO.readln();
            System.console();
            """);
    }

    @Test
    void parallelStreams() throws SourceProblem {
        assertEachLine(STATEMENTS, "uses a parallel stream; use a sequential stream", """
            seen.parallelStream().forEach(v -> {});
            seen.stream().parallel().forEach(v -> {});
            IntStream.range(0, 9).parallel().forEach(v -> {});
            """);
    }

    @Test
    void identityHashes() throws SourceProblem {
        assertEachLine(STATEMENTS, "an identity hash code, which differs between runs; hash a record,", """
            int h = System.identityHashCode(m);
            int h = new Object().hashCode();
            int h = Colour.RED.hashCode();
            int h = getClass().hashCode();
            var h = new IdentityHashMap<String, String>();
            var lock = new Object(); int h = lock.hashCode();
            int h = hashCode();
            int h = new Plain().hashCode();
            int h = Thread.currentThread().hashCode();
            var h = Stream.of(m).map(System::identityHashCode).toList();
            """);
    }

    @Test
    void whatIsAnotherOnAnotherMachine() throws SourceProblem {
        assertEachLine(STATEMENTS, "depends on the machine that it runs on; use a", """
            int n = Runtime.getRuntime().availableProcessors();
            long pid = ProcessHandle.current().pid();
            var home = System.getenv("HOME");
            var version = System.getProperty("java.version");
            var host = java.net.InetAddress.getLoopbackAddress();
            """);
    }

    @Test
    void staticState() throws SourceProblem {
        assertEachLine(MEMBERS, "static field, which looks shared, although nodes share no memory", """
            static final Map<String, String> STATE = new HashMap<>();
            static final List<String> LOG = Collections.synchronizedList(new ArrayList<>());
            static final AtomicLong NEXT = new AtomicLong();
            static final Set<String> SEEN = ConcurrentHashMap.newKeySet();
            static final Random RANDOM = new Random(7);
            static final boolean[] SEEN = new boolean[100];
            static final String[] NAMES = new String[100];
            static final int[][] TABLE = new int[3][5];
            static class Store { int n; void more() { n++; } } static final Store STORE = new Store();
            static class Log { final List<String> all = new ArrayList<>(); } static final Log LOG = new Log();
            static class Log { Log next; } static class Logs { Log log = new Log(); void f(Log l) { l.next = l; } } \
            static final Logs LOGS = new Logs();
            static final long[] NEXT = {0}; long next() { return NEXT[0]++; }
            static final int[][] ALL = {{0}}; void f(long n) { var row = ALL[0]; row[0] = n > 1 ? 1 : 2; }
            static final int[] ALL = {0}; void f(int n) { Arrays.fill(ALL, n); }
            static final int[] ALL = {0}; void f(int[] own) { System.arraycopy(own, 0, ALL, 0, 1); }
            record Box(List<String> all, long n) {} static final Box BOX = new Box(new ArrayList<>(), 1);
            static final Set<Long> ALL = HashSet.newHashSet(64);
            static final int[] ALL = {2, 1}; void f() { Arrays.sort(ALL); }
            static final Stack<Long> ALL = new Stack<>();
            static final Map<Long, List<Long>> ALL = Map.of(1L, new ArrayList<>());
            static final Object[] ALL = {new StringBuilder(), null};
            static int count; void more() { count++; }
            static String last; void set() { last = toString(); }
            """);
    }

    @Test
    void whatOnlyLooksLikeOne() throws SourceProblem {
        assertEquals(List.of(), hazards(STATEMENTS, """
            var t = now(); t.plusSeconds(1); java.time.Instant.ofEpochMilli(5);
            var t = java.time.Duration.ofSeconds(5).toNanos();
            var t = new Date(5);
            long x = random().nextLong();
            var x = new Random(5); var y = new SplittableRandom(random().nextLong());
            var x = new UUID(random().nextLong(), random().nextLong()); UUID.nameUUIDFromBytes(new byte[0]);
            Collections.shuffle(new ArrayList<>(seen), new Random(5));
            go(() -> {}); sleep(java.time.Duration.ofMillis(5));
            Thread.currentThread().interrupt();
            CompletableFuture.completedFuture(5).thenApply(v -> v);
            seen.stream().sequential().forEach(v -> {});
            int h = m.hashCode() + m.echo().hashCode() + Objects.hash(1, "a") + Integer.valueOf(5).hashCode();
            int h = shard(m, m.echo()) + new Hashed().hashCode() + Optional.of(m).hashCode();
            tools.jackson.databind.JsonNode json = Json.MAPPER.readTree("5"); int h = json.hashCode();
            Object key = m.echo(); int h = key.hashCode(); var n = Stream.of(key).map(Object::hashCode).toList();
            int h = List.of(1).hashCode() + new HashMap<String, String>().hashCode();
            var c = new EnumMap<Colour, String>(Colour.class); for (var v : Colour.values()) c.get(v);
            for (var v : Set.of(1, 2)) v++;
            """));
    }

    @Test
    void whatOnlyLooksLikeStaticState() throws SourceProblem {
        assertEquals(List.of(), hazards(MEMBERS, """
            static final int MOST = 5; static final String NAME = "a".repeat(3);
            static final List<String> NAMES = List.of("a"); static final int[] PRIMES = {2, 3, 5};
            static final int[][] PAIRS = {{1, 2}, {3, 4}}; static final String[] NAMES = {"a"};
            static final Map<String, Integer> CODES = Map.of("a", 1, "b", 2);
            static final String JOINED = new StringBuilder().append(5).toString();
            static final Comparator<String> ORDER = Comparator.comparing(v -> v.length());
            record Pair(int a, List<String> b) {} static final Pair PAIR = new Pair(1, List.of());
            static class Limit { int most = 5; } static final Limit LIMIT = new Limit(); Limit own = new Limit();
            static class Store { int n; void more() { n++; } } final Store store = new Store();
            final Map<String, String> state = new HashMap<>(); int count; void more() { count++; }
            static int twice(int n) { var list = new ArrayList<>(List.of(n)); return list.size() * n; }
            int number(Colour c) { return switch (c) { case RED -> 1; case BLACK -> 2; }; }
            static final long[] ALL = {2}; void f(long[] own) { own[ALL.length] += ALL[0] << 1; }
            static final int[] ALL = {2}; void f() { var own = ALL.clone(); own[0] = 1; }
            static final int[] ALL = {2}; Object f(int n) { return new int[][] {ALL, n > 0 ? ALL : null}; }
            record B(List<?> l) { B { l = List.copyOf(l); } } static final B ONE = new B(new ArrayList<>());
            record B(String s, List<?> l) { B { l = List.copyOf(l); } } \
            static final B ONE = new B(null, new ArrayList<>());
            void f() { assert toString().isEmpty(); }
            """));
    }

    @Test
    void eachLineIsToldInItsOrder() throws Exception {
        var found = ScriptedNode.with(
                        "Object made = System.getenv();\nvoid f() { System.identityHashCode(made);\nSystem.getenv(); }")
                .hazards();
        assertEquals(
                List.of("6", "7", "8"),
                found.stream()
                        .map(hazard -> hazard.replaceAll(".*?:(\\d+) .*", "$1"))
                        .toList());
    }

    static Stream<Path> ours() throws IOException {
        return Matrix.named(
                Stream.of("challenges", "challenges/variants")
                        .flatMap(folder -> Stream.of(Path.of(folder).toFile().listFiles()))
                        .map(file -> file.toPath())
                        .filter(file -> file.toString().endsWith(".java"))
                        .filter(file -> !file.endsWith("7.java")) // a server, not a node
                        .sorted()
                        .toList(),
                ".*3d-hardened",
                ".*8b-read-index")
                .stream();
    }

    @Tag("long") // each has to be compiled; check refuses an answer that has one anyway
    @ParameterizedTest
    @MethodSource("ours")
    void ourNodesHaveNone(Path file) throws Exception {
        assertEquals(List.of(), NodeSource.read(file).load().hazards());
    }
}
