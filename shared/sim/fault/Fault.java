package sim.fault;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kinds of things that go wrong. The first ones befall messages between servers, the others nodes.
 *
 * <p>Each time that a fault strikes, it draws an {@link Effect}. Build a new fault from an existing effect, and the
 * simulator, the shrinker, saved tests and the report all handle it:
 *
 * <ol>
 *   <li>Add a constant at the end, which makes it a value of {@code --faults} and {@code --nemesis}. Exclude it from
 *       {@link #STANDARD}. Otherwise every stage must survive it, and the seeds of all stress runs give other runs.
 *   <li>Draw its effect in {@code RecurringFault}, using only the given random generator. Draw sizes with
 *       {@code Chance.logUniform}, because you cannot know which size exposes a bug.
 *   <li>Complete the switches that the compiler points out. {@code IdleFaults} says which traffic the fault needs,
 *       {@code FaultPhrases} gives its noun in explanations, and {@code SurvivalTest} says which nodes it can strike.
 *   <li>If it slows a node or skews its clock, add it to {@code SIMULATOR_ONLY} in {@code ProcessFaults}. It ignores a
 *       test's selector and the aim of stress runs, unless you add it to the sets in {@code Targets} and
 *       {@code NodeFaults}.
 *   <li>Add a row to {@code docs/networks-and-faults.adoc}, run {@code ./jbang book --measure commands}, and try every
 *       solution with {@code ./jbang check --faults NAME}.
 * </ol>
 *
 * <p>A new kind of effect is a subtype of {@link Effect}, which {@code FaultInjector} applies. The uses of
 * {@link NodeChange} show the other places to change.
 */
public enum Fault {
    /** The nodes fall in groups that do not hear each other, as Jepsen cuts them. */
    PARTITION,
    /** One node hears nobody, or is heard by nobody. */
    ONE_WAY,
    /** Two servers do not hear each other. */
    LINK,
    /** A message is lost. */
    LOSS,
    /** A message comes twice, the second time perhaps much later. */
    DUPLICATION,
    /** A message is held back, and others overtake it. */
    REORDERING,
    /** A service does what it was asked, and its answer is lost. */
    SERVICE_TIMEOUT,
    /** All messages take longer for a while. */
    SPIKE,
    /** A node takes long over everything that it does. */
    SLOW,
    /** A node stops, and later goes on as if nothing had been: what came meanwhile comes all at once. */
    PAUSE,
    /** A node ends, and later begins anew without anything that it knew. */
    CRASH,
    /** A node's clock jumps, and later jumps back. */
    CLOCK,
    /** All nodes crash at once, and restart later with what their disks have kept. */
    POWER_LOSS,
    /**
     * Many messages are held back, but so briefly that the kernel's requests do not time out. In the workloads of
     * stages 4 to 6c, the clients also send their requests in bursts.
     */
    CONTENTION;

    /** The longest time for which {@link #CONTENTION} holds a message back. */
    public static final Duration MAX_CONTENTION_DELAY = Duration.ofMillis(200);

    /**
     * The faults of {@code --faults all}. Only nodes with a disk can survive a power loss, so it must be named. So must
     * contention, which changes what the clients do.
     */
    public static final Set<Fault> STANDARD =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(POWER_LOSS, CONTENTION)));

    /** As on a command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the fault that a command line calls {@code word}. Jepsen's name for a crash, kill, works too. */
    public static Optional<Fault> named(String word) {
        if (word.equals("kill")) {
            return Optional.of(CRASH);
        }
        return Stream.of(values()).filter(fault -> fault.word().equals(word)).findFirst();
    }

    /** All words, in the order above. */
    public static Stream<String> words() {
        return Stream.of(values()).map(Fault::word);
    }

    /** Whether it is decided for each message by itself; the others begin, last for a while, and end. */
    public boolean befallsSingleMessages() {
        return switch (this) {
            case LOSS, DUPLICATION, REORDERING, SERVICE_TIMEOUT, CONTENTION -> true;
            default -> false;
        };
    }
}
