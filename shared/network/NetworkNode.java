package network;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import node.Json;
import node.Node;
import node.Request;
import node.ServesClients;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Runs one node of a cluster as this process. It talks to its peers over TCP, and to its clients over HTTP. */
public final class NetworkNode {
    private static final List<String> STORE_OPTIONS = List.of("--etcd", "--store-address");

    private NetworkNode() {}

    /**
     * Serves the node that {@code --id} names, and never returns. If the node cannot start, this prints the reason and
     * exits.
     *
     * @param name identifies the program's data and its peers, so it must stay the same from one run to the next
     * @param requests what clients may send. Only the node's peers can reach its other handlers.
     * @param arguments the command line. {@code --help} lists the options.
     */
    public static void serve(
            String name,
            Supplier<? extends Node> node,
            List<Class<? extends Request<?>>> requests,
            String... arguments) {
        List<String> types = requests.stream().map(Json::typeOf).toList();
        serve(name, node, _ -> types, List.of(), arguments, System.out, System.err);
    }

    /** Serves a node that names its clients' requests itself, such as a replicated service. Its help omits the store. */
    public static <N extends Node & ServesClients> void serve(String name, Supplier<N> node, String... arguments) {
        serve(name, node, ServesClients::clientRequestTypes, STORE_OPTIONS, arguments, System.out, System.err);
    }

    /** Prints a line to {@code out} when the node is ready, or to {@code err} if it cannot start. */
    static <N extends Node> void serve(
            String name,
            Supplier<N> factory,
            Function<? super N, List<String>> requestTypes,
            List<String> hiddenOptions,
            String[] arguments,
            PrintStream out,
            PrintStream err) {
        try {
            ClusterOptions options = parse(name, hiddenOptions, arguments);
            String id = options.id()
                    .orElseThrow(() -> StartFailure.ofOptions(
                            "say which process to start, as in --id n0. --help lists the options"));
            if (id.equals(ClusterOptions.STORE)) {
                new NetworkDriver(name, options, id, new StoreNode(), List.of()).start();
            } else {
                N node = factory.get();
                new NetworkDriver(name, options, id, node, requestTypes.apply(node)).start();
            }
            out.println(id + NodeProcess.READY + options.location(id));
        } catch (StartFailure e) {
            err.println(e.getMessage());
            System.exit(e.exitCode());
        } catch (UncheckedIOException e) {
            err.println(e.getMessage());
            System.exit(1);
        }
        while (true) {
            LockSupport.park();
        }
    }

    private static ClusterOptions parse(String name, List<String> hiddenOptions, String[] arguments) {
        var options = new ClusterOptions();
        var parser = new CommandLine(options).setCommandName(name);
        parser.getCommandSpec()
                .addOption(OptionSpec.builder("--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build());
        try {
            if (parser.parseArgs(arguments).isUsageHelpRequested()) {
                hiddenOptions.stream()
                        .map(parser.getCommandSpec()::findOption)
                        .forEach(parser.getCommandSpec()::remove);
                parser.usage(System.out);
                System.exit(0);
            }
        } catch (ParameterException e) {
            throw StartFailure.ofOptions(e.getMessage());
        }
        options.complete();
        return options;
    }
}
