package bench.source;

import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import sim.runtime.NodeEnvironment;

/** A {@code SecureRandom} that draws from the calling node's generator. It can be replayed, so it is not secure. */
final class SimulatedSecureRandom extends SecureRandom {
    private static final long serialVersionUID = 1;

    SimulatedSecureRandom() {
        super(new Engine(), null);
    }

    private static final class Engine extends SecureRandomSpi {
        private static final long serialVersionUID = 1;

        @Override
        protected void engineSetSeed(byte[] seed) {
            // A seed only adds entropy to a SecureRandom, so ignoring it keeps the contract.
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            NodeEnvironment.current().random().nextBytes(bytes);
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            var seed = new byte[length];
            engineNextBytes(seed);
            return seed;
        }
    }
}
