package cli;

import static cli.Check.HANDLER_LINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** A node that misbehaves fails by name and place, and the run after it is not touched. */
final class BadNodeTest {
    private static final String AT = ", at 1-test.java:" + HANDLER_LINE;

    @TempDir
    private Path folder;

    private Check check(String handler) throws IOException {
        return Check.shortly(Check.echoNode(folder, handler).toString());
    }

    @Test
    void throwsException() throws IOException {
        check("throw new IllegalStateException(\"oops\");")
                .failsWith(
                        "never ok",
                        "error 13: java.lang.IllegalStateException: oops",
                        "log of n0",
                        "1-test.java:" + HANDLER_LINE);
    }

    @Test
    void throwsError() throws IOException {
        check("throw new Error(\"oops\");").failsWith("node failure (1): n0 threw java.lang.Error: oops" + AT);
    }

    @Test
    void throwsWhatThrowsAgain() throws IOException {
        var mute = "final class Mute extends RuntimeException { public String getMessage() { throw new Mute(); } }\n";
        check(mute + "throw new Mute();")
                .failsWith("node failure (1): n0 threw EchoNode$1Mute, at 1-test.java:" + HANDLER_LINE);
    }

    /** Every answer is right, and only the log tells. */
    @Test
    void throwsWhereNobodyHears() throws IOException {
        check("go(() -> { throw new IllegalStateException(\"oops\"); }); return new EchoOk(m.echo());")
                .exitsWith(ExitCodes.FAIL, "    exception (", ": n0 threw java.lang.IllegalStateException" + AT);
    }

    @Test
    void throwsInAParallelTaskAfterAnotherTasksError() throws IOException {
        Path node = Check.echoNode(folder, """
            try {
                node.Parallel.map(this, java.util.List.of(1, 0), item -> {
                    if (item == 1) {
                        throw new node.RpcError(node.RpcError.TEMPORARILY_UNAVAILABLE, "busy");
                    }
                    return 1 / item;
                });
            } catch (node.RpcError _) {
                // A busy task is no reason to refuse the echo.
            }
            return new EchoOk(m.echo());
            """);
        Check.shortly(node.toString(), "--strict", "--no-story")
                .failsWith("n0 threw java.lang.ArithmeticException, at 1-test.java:" + (HANDLER_LINE + 5));
    }

    /** Each node is told its neighbours, and who broadcasts on one node alone needs none. */
    @Test
    void hasNoHandlerForTheFirstMessage() throws IOException {
        var deaf = Files.readString(Path.of("challenges/3a.java")).replaceFirst("on\\(Topology.*\n", "");
        Check.shortly(Check.source(folder, "3a-test.java", deaf).toString())
                .failsWith("no handler for type \"topology\"; every node must reply to this setup message");
    }

    /** Not the line that was the last to do something before. */
    @Test
    void isToldWhichLineThrew() throws IOException {
        int line = HANDLER_LINE;
        check("int[] seen = new int[1];\nint n = m.echo().length();\nseen[n] = 1;\nreturn null;")
                .failsWith("`echo` threw ArrayIndexOutOfBoundsException at line " + (line + 2) + ":");
        check("interface Endless {\nrecord Next(int n) {}\nstatic int f(int n) {\nreturn 1 + f(new Next(n).n()); } }"
                        + " return new EchoOk(\"\" + Endless.f(0));")
                .failsWith(
                        "error 13: java.lang.StackOverflowError",
                        "`echo` threw StackOverflowError at line " + (line + 3) + ".");
    }

    /** Such a node fails on every seed, and a loop costs seconds each time, so the judge stops after one. */
    @Test
    void endsTheProcess() throws IOException {
        Check.line("check --seeds 20", Check.echoNode(folder, "System.exit(3); return null;"))
                .failsWith(
                        "1-test.java  fail         1  ",
                        "node failure (1): n0 exited the process with code 3" + AT,
                        "  Why: In n0's handler for c1's `echo` at line " + HANDLER_LINE
                                + ", n0 exited the process with code 3.");
    }

    @Test
    void cannotBeMadeAgain() throws IOException {
        var node = "import node.Node; final class A extends Node {\n"
            + "A() { if (System.setProperty(\"test.made\", \"\") != null) throw new IllegalStateException(\"oops\"); }"
            + " void main() { serve(); } }";
        try {
            Check.shortly(Check.source(folder, "1-test.java", node).toString())
                    .failsWith(
                            "node failure (1): n0 could not be constructed: ",
                            "1-test.java:2: ",
                            "IllegalStateException: oops");
        } finally {
            System.clearProperty("test.made");
        }
    }

    /** The code is also the bench's clients' first one. */
    @Test
    void answersWithACustomError() throws IOException {
        var check = check("if (random().nextBoolean()) throw new node.RpcError(1000, \"not now\");"
                + " return new EchoOk(m.echo());");
        check.omits("node failure");
        check.failsWith("unanswered (", "error 1000: not now");
    }

    @Test
    void startsAProcess() throws IOException {
        check("try { Runtime.getRuntime().exec(new String[] {\"sleep\", \"1000\"}); } catch (java.io.IOException e) { }"
                        + " return null;")
                .failsWith("node failure (1): n0 starts another process, which a simulated node may not do" + AT);
    }

    @Test
    void answersNothing() throws IOException {
        check("sleep(java.time.Duration.ofDays(1_000_000)); return null;")
                .failsWith("never ok", "n0 did not reply within 5000 ms");
    }

    @Test
    void answersNull() throws IOException {
        check("return null;")
                .failsWith(
                        "never ok",
                        "ended without a reply at line " + HANDLER_LINE + ".",
                        "n0 did not reply within 5000 ms");
    }

    @Test
    void answersWithWhatIsNoAnswer() throws IOException {
        var check = check("return new EchoOk(null);");
        check.failsWith(
                "malformed answer",
                "n0 sent a malformed reply to echo",
                "echo_ok",
                "Seen: n0 replied to c1's `echo` with `echo_ok nil`",
                "echo is null");
        assertEquals(1, check.linesWith("    malformed answer ").size());
        assertEquals(1, check.linesWith("    unanswered ").size());
        assertEquals(1, check.linesWith("replay: ./jbang check ").size(), "one replay serves both anomalies");
    }

    @Test
    void floods() throws IOException {
        check("record Tick() implements node.Notice {} while (true) send(\"n0\", new Tick());")
                .failsWith("node failure (1): n0 floods the network: it has sent more than ");
    }

    @Test
    void sendsToNobody() throws IOException {
        check("record Hello() implements node.Notice {} send(\"n7\", new Hello()); return new EchoOk(m.echo());")
                .failsWith(
                        "  Why: n0 sent a message to n7, which does not exist: `hello` at line " + HANDLER_LINE + ".");
    }

    /** Under Maelstrom it would be no message. */
    @Test
    void printsOnStdout() throws IOException {
        check("System.out.print(\"\"); return new EchoOk(m.echo());")
                .exitsWith(ExitCodes.PASS, "1-test.java:" + HANDLER_LINE + " prints to stdout, which is reserved");
    }

    @Test
    void dependsOnAnIdentityHash() throws IOException {
        var check = check("return new EchoOk(\"\" + System.identityHashCode(m));");
        check.failsWith("not deterministic (1): the same seed gave two different histories: the likely cause is that"
                + " 1-test.java:"
                + HANDLER_LINE
                + " uses an identity hash code, which differs between runs; hash a record, a string or a"
                + " number instead\n");
        // An explanation would be of another run than the one that failed.
        check.failsWith("    no explanation: the node is not deterministic").omits("Why:");
    }

    /** An identity that becomes text is not looked for in the source. */
    @Test
    void dependsOnWhatNobodySees() throws IOException {
        check("return new EchoOk(\"\" + new Object());")
                .failsWith("not deterministic (1): the same seed gave two different histories: use only now(), random()"
                        + " and every()");
    }

    /** One JVM has one hash for each constant, as long as it does not load the class again. */
    @Test
    void dependsOnTheOrderOfAnEnumsConstants() throws IOException {
        check("enum Colour { A, B, C, D, E, F, G, H, I, J, K, L }"
                        + " return new EchoOk(\"\" + new java.util.HashSet<>(java.util.List.of(Colour.values())));")
                .failsWith("not deterministic (1): the same seed gave two different histories: use only now(), random()"
                        + " and every()");
    }

    @Test
    void setsTimersWithoutEnd() throws IOException {
        var handler = "new Object() { void again() { go(() -> { sleep(java.time.Duration.ofNanos(1)); again(); }); }"
                + " }.again(); return null;";
        check(handler).failsWith("n0 sets timers without end");
    }

    @Test
    @Tag("long")
    void isToldWhyItHasNoStory() throws IOException {
        check("while (true);").failsWith("    no explanation: shrinking would repeat this slow failure");
    }

    /** A beginner's line breaks and a terminal's commands stay in their place. */
    @Test
    void throwsTextThatATerminalWouldObey() throws IOException {
        check("throw new IllegalStateException(\"one\\n\\u001b[31mtwo\\7\");")
                .failsWith("error 13: java.lang.IllegalStateException: one\n        \\u001b[31mtwo\\u0007\n");
    }

    @Test
    void answersAtGreatLength() throws IOException {
        var check = check("return new EchoOk(\"9\".repeat(1_000_000));");
        check.failsWith("mismatch (", "9 ... (shortened) ... 9");
        assertTrue(check.out().lines().allMatch(line -> line.length() < 1000), "a line is too long");
    }

    @Test
    void answersAtFarTooGreatLength() throws IOException {
        check("return new EchoOk(\"9\".repeat(16_000_001));")
                .failsWith("node failure (1): n0 sent a message that is longer than 16000000 bytes");
    }

    @Test
    void handlesATypeTwice() throws IOException {
        check("return new EchoOk(m.echo()); });\non(Echo.class, m -> { return null;")
                .hasNoNodeWith(
                        "1-test.java:" + (HANDLER_LINE + 1),
                        "on(Echo.class, ...): type \"echo\" already has a handler");
    }

    @Test
    @FullRun
    void loopsWhileItIsSearched() throws IOException {
        Check.run("check", Check.echoNode(folder, "while (true) {}").toString(), "--search", "--time", "30")
                .failsWith("node failure: n0 seems to be in an infinite loop" + AT);
    }
}
