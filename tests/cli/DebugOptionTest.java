package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static testing.Texts.assertContains;

import bench.process.Children;
import bench.support.ExitCodes;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.EventRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import testing.Jvm;

class DebugOptionTest {
    private static final Pattern WAITING = Pattern.compile("Waiting for a debugger on 127\\.0\\.0\\.1:(\\d+)\\.");
    private static final String WRONG_REPLY = "return new EchoOk(\"wrong\");";

    @TempDir
    private Path folder;

    @Test
    void saysSoIfNothingFailed() {
        Check.shortly("1", "--debug", "--debug-port", "0").passesWith("nothing to debug, because no run failed");
    }

    @Test
    void refusesAPortInUseBeforeAnythingRuns() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            Check check = Check.shortly("1", "--debug", "--debug-port", String.valueOf(taken.getLocalPort()));

            assertEquals(ExitCodes.UNAVAILABLE, check.exit());
            assertEquals("", check.out());
            assertContains(check.err(), "on port " + taken.getLocalPort());
        }
    }

    @Test
    @Tag("long")
    void aBreakpointFiresOnlyInTheShrunkRun() throws Exception {
        Process check = startCheck();
        try (BufferedReader output = check.inputReader()) {
            List<String> requests = requestsAtBreakpoint(attach(awaitPort(output)));

            assertEquals(1, requests.size(), "the shrunk run has one echo: " + requests);
            String rest = output.readAllAsString();
            assertContains(rest, "The replay failed with mismatch", requests.getFirst());
            assertEquals(ExitCodes.FAIL, check.waitFor());
        } finally {
            Children.kill(List.of(check));
        }
    }

    @Test
    @FullRun
    void theWaitingJvmEndsWithItsParent() throws Exception {
        Process check = startCheck();
        try (BufferedReader output = check.inputReader()) {
            awaitPort(output);
            List<ProcessHandle> children = check.children().toList();
            assertFalse(children.isEmpty());

            check.toHandle().destroyForcibly();

            children.forEach(child -> child.onExit().join());
        } finally {
            Children.kill(List.of(check));
        }
    }

    private Process startCheck() throws IOException {
        String node = Check.echoNode(folder, WRONG_REPLY).toString();
        var command = Jvm.command(Bench.class, "check", node, "--debug", "--debug-port=0");
        return Children.start(new ProcessBuilder(command).redirectErrorStream(true));
    }

    private static String awaitPort(BufferedReader output) throws IOException {
        var seen = new StringBuilder();
        while (true) {
            String line = output.readLine();
            assertNotNull(line, seen::toString);
            Matcher waiting = WAITING.matcher(line);
            if (waiting.lookingAt()) {
                return waiting.group(1);
            }
            seen.append(line).append('\n');
        }
    }

    private static VirtualMachine attach(String port) throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(port);
        return connector.attach(arguments);
    }

    /** Stops in the handler as an IDE would, and returns the payload of each request that it sees there. */
    private static List<String> requestsAtBreakpoint(VirtualMachine jvm) throws Exception {
        var loading = jvm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter("EchoNode");
        loading.enable();
        var payloads = new ArrayList<String>();
        while (true) {
            EventSet events = jvm.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof VMDisconnectEvent) {
                    return payloads;
                } else if (event instanceof ClassPrepareEvent loaded) {
                    ReferenceType node = loaded.referenceType();
                    jvm.eventRequestManager()
                            .createBreakpointRequest(
                                    node.locationsOfLine(Check.HANDLER_LINE).getFirst())
                            .enable();
                } else if (event instanceof BreakpointEvent hit) {
                    StackFrame frame = hit.thread().frame(0);
                    var request = (ObjectReference) frame.getValue(frame.visibleVariableByName("m"));
                    payloads.add(request.getValue(request.referenceType().fieldByName("echo"))
                            .toString());
                }
            }
            if (events.suspendPolicy() != EventRequest.SUSPEND_NONE) {
                events.resume();
            }
        }
    }
}
