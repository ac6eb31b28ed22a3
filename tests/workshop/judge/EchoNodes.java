package workshop.judge;

import java.util.List;

/** Nodes for stage 1 that differ in what their handler does before it replies. */
public final class EchoNodes {
    public static final String CORRECT = doing("");
    public static final String WRONG = CORRECT.replace("new EchoOk(request.echo())", "new EchoOk(\"wrong\")");
    public static final String WRONG_AND_LOGGING = doing("log(\"handling\");").replace("request.echo()", "\"wrong\"");
    public static final String BROKEN = CORRECT.replace("request.echo()", "request.eco()");
    public static final String THREADED =
            withMain(doing("java.util.concurrent.CompletableFuture.runAsync(() -> log(\"handling\"));"));

    private EchoNodes() {}

    public static String doing(String statements) {
        return """
            import node.Node;
            import node.Request;

            final class Stage1 extends Node {
                record Echo(String echo) implements Request<EchoOk> {}

                record EchoOk(String echo) {}

                Stage1() {
                    on(Echo.class, request -> {
                        try {
                            %s
                        } catch (Exception e) {
                            throw new IllegalStateException(e);
                        }
                        return new EchoOk(request.echo());
                    });
                }
            }
            """.formatted(statements);
    }

    /** Returns a node that can run as a process too. */
    private static String withMain(String node) {
        return node.replace("    Stage1() {", "    void main() { serve(); }\n\n    Stage1() {");
    }

    static Submission submission(String text) {
        return new Submission("1", List.of(), "Stage1.java", text);
    }
}
