package broker.core;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;

/** Refuses an invalid request. */
final class Require {
    private Require() {}

    static void range(String name, long value, long min, long max) throws BrokerException {
        if (value < min || value > max) {
            String bound = value < min ? "at least " + min : "at most " + max;
            throw new BrokerException(Kind.INVALID, "The " + name + " must be " + bound + ", not " + value + ".");
        }
    }

    static void that(boolean condition, String message) throws BrokerException {
        if (!condition) {
            throw new BrokerException(Kind.INVALID, message);
        }
    }
}
