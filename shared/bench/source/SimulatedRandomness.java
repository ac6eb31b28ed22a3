package bench.source;

import static bench.source.Replaces.Kind.CONSTRUCTOR;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import sim.runtime.NodeEnvironment;

/** The JDK's sources of randomness as a simulated node sees them: they all draw from the node's {@code random()}. */
public final class SimulatedRandomness {
    private static final long UUID_VERSION_MASK = 0xF000L;
    private static final long UUID_VERSION_4 = 0x4000L;
    private static final long UUID_VARIANT_MASK = 0b11L << 62;
    private static final long UUID_STANDARD_VARIANT = 0b10L << 62;

    private SimulatedRandomness() {}

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        long high = (generator().nextLong() & ~UUID_VERSION_MASK) | UUID_VERSION_4;
        long low = (generator().nextLong() & ~UUID_VARIANT_MASK) | UUID_STANDARD_VARIANT;
        return new UUID(high, low);
    }

    @Replaces({Math.class, StrictMath.class})
    public static double random() {
        return generator().nextDouble();
    }

    @Replaces(Collections.class)
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, generator());
    }

    @Replaces(value = Random.class, kind = CONSTRUCTOR)
    public static Random newRandom() {
        return new Random(generator().nextLong());
    }

    @Replaces(value = SplittableRandom.class, kind = CONSTRUCTOR)
    public static SplittableRandom newSplittableRandom() {
        return new SplittableRandom(generator().nextLong());
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator getDefault() {
        return generator();
    }

    @Replaces(value = SecureRandom.class, kind = CONSTRUCTOR)
    public static SecureRandom newSecureRandom() {
        return new SimulatedSecureRandom();
    }

    @Replaces(value = SecureRandom.class, kind = CONSTRUCTOR)
    public static SecureRandom newSecureRandom(byte[] extraEntropy) {
        return newSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm) {
        return newSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstanceStrong() {
        return newSecureRandom();
    }

    private static RandomGenerator generator() {
        return NodeEnvironment.current().random();
    }
}
