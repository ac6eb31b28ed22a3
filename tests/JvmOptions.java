// JBang passes the options of all sources to the JVM in order, and the last one wins. So Tests.java names this file last,
// to undo the book builder's option that turns the optimising compiler off.
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=4

/** Holds no code, only the options above. */
final class JvmOptions {
    private JvmOptions() {}
}
