package kernel;

import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;

/** Compiles an echo node around a few lines of a test, and runs it in the simulator. */
final class ScriptedNode {
    private ScriptedNode() {}

    /** The members begin on line 6 of {@code A.java}. They may include {@code void handle()}, which each echo calls. */
    static Nodes with(String members) throws SourceProblem {
        String text = """
            import java.time.*; import java.util.*; import java.util.function.*; import java.util.stream.*;
            import java.util.concurrent.*; import java.util.concurrent.locks.*; import java.util.logging.*;
            import java.security.SecureRandom; import java.util.random.RandomGenerator;
            import node.Node; import node.Request; import node.Json; import java.util.concurrent.atomic.*;
            class A extends Node {
            %s
                record Echo(String echo) implements Request<EchoOk> {}
                record EchoOk(String echo) {}
                static <T extends Exception> void rethrow(Exception e) throws T { throw (T) e; }
                A() {
                    on(Echo.class, request -> {
                        try { handle(); } catch (Exception e) { rethrow(e); }
                        return new EchoOk(request.echo());
                    });
                }
            }
            """.formatted(members.contains("void handle()") ? members : members + " void handle() {}");
        return new NodeSource(Path.of("A.java"), text).load();
    }

    static Outcome run(Nodes nodes, String options, long seed) {
        var trial = new Trial(Arguments.parse("-w echo --time-limit 1 --rate 50 " + options, List.of()), Limits.NONE);
        return new Simulation(nodes, trial, seed).run();
    }
}
