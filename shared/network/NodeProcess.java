package network;

import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import node.Node;
import node.ServesClients;

/** The main class of the processes that {@code cluster} starts. Their standard output is for that verb's terminal. */
public final class NodeProcess {
    /** Follows the process's name in the line that says that it has started. */
    public static final String READY = " is ready at ";

    /** Begins an earlier line, which lists the types of request that clients may send. */
    public static final String REQUESTS = "Clients can POST these types of request: ";

    /** Begins the line that says why the process stops. */
    public static final String FATAL = "fatal: ";

    private NodeProcess() {}

    /**
     * Takes the program's name, its node's class, the request types that the user has chosen, those that the node's code
     * suggests, and the options. The types are separated by commas.
     */
    public static void main(String[] arguments) {
        PrintStream terminal = System.out;
        System.setOut(System.err); // What the node prints goes to its log.
        Background.announceTo(terminal::println);
        Function<Node, List<String>> requestTypes = node -> {
            List<String> types = requestTypes(node, arguments[2], arguments[3]);
            terminal.println(REQUESTS + String.join(", ", types));
            return types;
        };
        String[] options = Arrays.copyOfRange(arguments, 4, arguments.length);
        NetworkNode.serve(
                arguments[0], () -> (Node) create(arguments[1]), requestTypes, List.of(), options, terminal, terminal);
    }

    private static List<String> requestTypes(Node node, String chosen, String suggested) {
        if (chosen.isEmpty() && node instanceof ServesClients declaration) {
            return declaration.clientRequestTypes();
        }
        return List.of((chosen.isEmpty() ? suggested : chosen).split(","));
    }

    /** In a compact source file, a node's class is an inner class, so it needs an instance of the class around it. */
    private static Object create(String className) {
        try {
            Class<?> type = Class.forName(className);
            boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
            Class<?> outer = type.getEnclosingClass();
            Constructor<?> constructor = isInner ? type.getDeclaredConstructor(outer) : type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return isInner ? constructor.newInstance(create(outer.getName())) : constructor.newInstance();
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            e.getCause().printStackTrace();
            throw StartFailure.ofResource(
                    "the construction of " + className + " threw " + e.getCause() + ". The log has the stack trace");
        } catch (ReflectiveOperationException _) {
            throw StartFailure.ofResource(className + " needs a constructor without arguments");
        }
    }
}
