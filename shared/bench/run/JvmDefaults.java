package bench.run;

import java.io.PrintStream;
import java.util.Locale;
import java.util.TimeZone;
import sim.runtime.NodeOutput;

/** The global state that a simulated node can see. Every JVM sets it alike, so that a seed replays in any of them. */
public final class JvmDefaults {
    private JvmDefaults() {}

    public static void fixLocaleAndTimeZone() {
        Locale.setDefault(Locale.ROOT);
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }

    /** Also captures what nodes print. Anything else on {@code System.out} or {@code System.err} goes to {@code rest}. */
    public static void install(PrintStream rest) {
        fixLocaleAndTimeZone();
        System.setOut(NodeOutput.stdoutOver(rest));
        System.setErr(NodeOutput.stderrOver(rest));
    }
}
