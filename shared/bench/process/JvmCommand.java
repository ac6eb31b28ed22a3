package bench.process;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Builds the command line for another JVM with this one's class path, heap, collector and start-up cache. */
public final class JvmCommand {
    /** Other options, such as a debugger's, would not work twice. */
    private static final Pattern INHERITED_OPTION = Pattern.compile(
            "-Xmx.*|-Xlog:.*|-XX:(AOTCache|SharedArchiveFile)=.*|-XX:.*GC.*|--enable-native-access=.*|-Dbench\\..*"
                    + "|--enable-final-field-mutation=.*|-XX:(NewRatio|Tier.*|.*Inline.*)=.*"
                    + "|-XX:.(UseCompactObjectHeaders|UseTransparentHugePages|IgnoreUnrecognizedVMOptions)");

    private JvmCommand() {}

    /** @param defaults JVM options that the inherited ones override */
    public static List<String> likeThisOne(Class<?> mainClass, List<String> defaults) {
        return likeThisOne(mainClass.getName(), defaults);
    }

    /** As above, for a class that the caller must not import. */
    public static List<String> likeThisOne(String mainClass, List<String> defaults) {
        var command = new ArrayList<String>();
        command.add(Children.java().toString());
        command.addAll(defaults);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(INHERITED_OPTION.asMatchPredicate())
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        return command;
    }
}
