package junit;

import bench.check.Run;
import bench.support.Shell;
import java.lang.StackWalker.StackFrame;
import java.util.List;

/** The test method that is running. */
record TestId(Class<?> type, String method) {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** {@code test-node} sets this property to the command that ran it, without its options. */
    private static final String TEST_NODE_COMMAND = "sim.command";

    /** Returns the method on this thread's stack that JUnit called, or the outermost one if JUnit is not there. */
    static TestId ofCaller() {
        List<StackFrame> frames = STACK.walk(
                stack -> stack.takeWhile(frame -> !frame.getClassName().startsWith("org.junit.platform."))
                        .filter(frame -> !isOfJdk(frame))
                        .filter(frame -> !frame.getClassName().startsWith("org.junit."))
                        .toList());
        StackFrame test = frames.getLast();
        return new TestId(test.getDeclaringClass(), test.getMethodName().replaceAll("^lambda\\$|\\$\\d+$", ""));
    }

    private static boolean isOfJdk(StackFrame frame) {
        return frame.getClassName().startsWith("java.") || frame.getClassName().startsWith("jdk.");
    }

    /** Returns the command that runs this test with only one seed. */
    String replayCommand(long seed) {
        boolean isMaven = System.getProperty(TEST_NODE_COMMAND) == null;
        return command() + (isMaven ? " -D" + Settings.SEED + "=" : " --seed ") + seed;
    }

    /** Naming a seed would skip the small runs. They come first, so the whole test soon repeats such a failure. */
    String replayCommand(Run run) {
        return run.isMain() ? replayCommand(run.seed()) : command();
    }

    private String command() {
        String testNode = System.getProperty(TEST_NODE_COMMAND);
        if (testNode != null) {
            return testNode + " --method " + Shell.quoted(method);
        }
        String className = type.getName().substring(type.getName().lastIndexOf('.') + 1);
        return "mvn test -Dtest=" + Shell.quoted(className + "#" + method);
    }

    /** Returns a file name without an extension. All invocations and overloads of the method share it. */
    String reportName(long seed) {
        return type.getName() + "." + method + "-seed-" + seed;
    }
}
