package bench.source;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a node may do that makes the same seed give another run, or takes its messages away, and what there is instead. */
public enum Hazard {
    /** This and the next apply only to the calls that have no {@linkplain Substitutes substitute}. */
    CLOCK(
            "reads the system clock",
            "use now() instead",
            "java/util/(Date|GregorianCalendar)\\.<init>\\(\\)V",
            "java/util/Calendar\\.getInstance\\(.*"),
    CHANCE(
            "uses randomness that the seed does not control",
            "use random() instead",
            "java/util/Random\\.<init>\\(\\)V",
            "java/security/SecureRandom\\.(<init>|getInstance|getSeed).*",
            "java/util/random/RandomGenerator\\.of\\(.*",
            "java/util/random/RandomGeneratorFactory\\.create\\(\\).*"),
    THREADS(
            "starts its own threads",
            "use go() or every() instead",
            "java/lang/Thread\\.(<init>|ofVirtual|ofPlatform|startVirtualThread)\\(.*",
            "java/util/concurrent/(Executors|ForkJoinPool)\\..*",
            "java/util/concurrent/\\w*Executor\\.<init>\\(.*",
            "java/util/concurrent/Completable(Future|Stage)\\.\\w+Async\\((?!.*Executor;\\)).*",
            "java/util/concurrent/CompletableFuture\\.(orTimeout|completeOnTimeout|delayedExecutor)\\(.*",
            "java/util/Timer\\.<init>\\(.*"),
    BLOCKING(
            "blocks its thread",
            "use the node's sleep(), which lets other handlers run",
            "java/(lang/Thread|util/concurrent/TimeUnit)\\.sleep\\(.*",
            "java/util/concurrent/locks/LockSupport\\.park(Nanos|Until)\\(.*"),
    WAITING(
            "blocks until another thread wakes it, so none of its handlers can run",
            "use a node.Condition, a Mutex or a promise() instead",
            ".*\\.wait\\((J|JI)?\\)V",
            "java/util/concurrent/locks/Condition\\.await.*",
            "java/util/concurrent/locks/LockSupport\\.park\\(.*"),
    PARALLEL(
            "uses a parallel stream",
            "use a sequential stream, whose order is deterministic",
            ".*\\.parallelStream\\(\\)Ljava/util/stream/Stream;",
            "java/util/stream/\\w+\\.parallel\\(\\).*"),
    IDENTITY(
            "uses an identity hash code, which differs between runs",
            "hash a record, a string or a number instead",
            "java/lang/System\\.identityHashCode\\(.*",
            "java/util/IdentityHashMap\\.<init>\\(.*"),
    MACHINE(
            "depends on the machine that it runs on",
            "use a constant, or data from the node's messages",
            "java/lang/Runtime\\.(availableProcessors|(free|max|total)Memory)\\(.*",
            "java/lang/System\\.(getenv|getPropert\\w+|lineSeparator)\\(.*",
            "java/lang/ProcessHandle\\.current\\(.*",
            "java/lang/management/.*",
            "java/net/(InetAddress|NetworkInterface)\\..*"),
    STATIC(
            "keeps state in a static field, which looks shared, although nodes share no memory",
            "remove `static`, so that the field belongs to one node"),
    STDIN(
            "reads stdin, which is reserved for incoming messages",
            "handle messages with on() instead",
            "java/lang/System\\.(in|console\\(.*|inheritedChannel\\(.*)",
            "java/io/FileDescriptor\\.in",
            "java/lang/IO\\.readln\\(.*"),
    STDOUT(
            "prints to stdout, which is reserved for outgoing messages",
            "use log() instead of System.out",
            "java/lang/System\\.out",
            "java/lang/IO\\.print(ln)?\\(.*");

    private final String what;
    private final String instead;
    private final Pattern names;

    /**
     * @param names of methods and fields that do so: {@code owner.name(parameters)result} in a class file's words, or
     *     {@code owner.name}
     */
    Hazard(String what, String instead, String... names) {
        this.what = what;
        this.instead = instead;
        this.names = Pattern.compile(String.join("|", names));
    }

    /** What using the method or the field of this name is. */
    static Optional<Hazard> ofUsing(String name) {
        return Stream.of(values())
                .filter(hazard -> hazard.names.matcher(name).matches())
                .findFirst();
    }

    String what() {
        return what;
    }

    String instead() {
        return instead;
    }

    @Override
    public String toString() {
        return what + "; " + instead;
    }
}
