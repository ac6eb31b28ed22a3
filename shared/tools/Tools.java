///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.apache.commons:commons-compress:1.28.0
//SOURCES *.java dist/*.java gallery/*.java measure/**.java soak/*.java
//SOURCES ../cli/Bench.java
//MAIN tools.Tools

package tools;

import cli.Bench;
import java.util.List;
import picocli.CommandLine;

/** The judge's command line, with the maintainers' verbs added. */
public final class Tools {
    private static final List<Class<?>> VERBS = List.of(
            BenchNodeCommand.class,
            BenchStageCommand.class,
            BenchJudgeCommand.class,
            BenchWatchCommand.class,
            GalleryCommand.class,
            SoakCommand.class,
            DistCommand.class,
            GenerateReferenceCommand.class);

    private Tools() {}

    public static void main(String[] arguments) {
        Bench.run(VERBS, arguments);
    }

    /** Returns a parser for these arguments. Without any, it knows every verb. */
    public static CommandLine commandLine(String... arguments) {
        return Bench.commandLine(VERBS, arguments);
    }
}
