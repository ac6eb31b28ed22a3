package broker;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends the broker's own log to standard error. The libraries would print a stack trace whenever a peer is down. */
final class Logging {
    private Logging() {}

    /** Must run before the first logger is created. */
    static void configure(boolean verbose) {
        System.setProperty("slf4j.provider", "org.slf4j.simple.SimpleServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        set("defaultLogLevel", verbose ? "info" : "off");
        set("log.broker", verbose ? "debug" : "info");
        set("showDateTime", "true");
        set("dateTimeFormat", "HH:mm:ss.SSS");
        set("showThreadName", String.valueOf(verbose));
        set("showLogName", String.valueOf(verbose));

        // gRPC, which carries Raft's messages, logs through java.util.logging.
        Logger.getLogger("").setLevel(verbose ? Level.INFO : Level.OFF);
    }

    private static void set(String option, String value) {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger." + option, value);
    }
}
