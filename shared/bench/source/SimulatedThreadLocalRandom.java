package bench.source;

import java.util.Random;
import sim.runtime.NodeEnvironment;

/** Takes the place of {@code ThreadLocalRandom} in a simulated node, and draws from the calling node's generator. */
public final class SimulatedThreadLocalRandom extends Random {
    private static final long serialVersionUID = 1;

    private SimulatedThreadLocalRandom() {
        super(0); // next() ignores this seed.
    }

    /** Returns a new object each time: {@code Random} caches a Gaussian value, which nodes must not share. */
    public static SimulatedThreadLocalRandom current() {
        return new SimulatedThreadLocalRandom();
    }

    @Override
    protected int next(int bits) {
        return NodeEnvironment.current().random().nextInt() >>> (Integer.SIZE - bits);
    }
}
