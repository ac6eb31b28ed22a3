package workshop.play;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the sources of a replicated service. In a Maven project, its file has neither a node nor {@code //SOURCES}
 * lines, so this adds a node, the Raft library and the files of its package that it uses.
 *
 * @param library the text of each file of the package {@code raft}, by its name
 */
public record ServiceFiles(Map<String, String> library) {
    private static final Pattern SERVICE = subclassOf("Service");
    private static final Pattern NODE = subclassOf("ServiceNode");
    private static final String NODE_FILE = "ServiceNode.java";

    /** This goes at the end of the file, so that the user's lines keep their numbers. */
    private static final String ADDED_NODE = """

        //MAIN %1$sInPlay
        class %1$sInPlay extends %2$sNode {
            %1$sInPlay() {
                super(new %1$s());
            }
        }
        """;

    private static Pattern subclassOf(String parent) {
        return Pattern.compile("(?m)^[\\w \\t]*\\bclass\\s+(\\w+)\\s+extends\\s+(?:raft\\.)?" + parent + "\\b");
    }

    /** Whether the file declares a service or its node. It need not compile. */
    public static boolean isService(Path file) {
        try {
            String text = NodeSource.read(file).text();
            return SERVICE.matcher(text).find() || NODE.matcher(text).find();
        } catch (SourceProblem _) {
            return false;
        }
    }

    /** Returns the node's file, and then all others that it needs. */
    List<NodeSource> read(Path file) throws SourceProblem {
        NodeSource service = NodeSource.read(file);
        var sources = new ArrayList<>(List.of(withNode(service)));
        sources.addAll(service.companions());
        if (sources.stream().noneMatch(source -> source.fileName().equals(NODE_FILE))) {
            addUsedNeighbours(sources);
            library.forEach((name, text) -> sources.add(new NodeSource(Path.of("raft", name), text)));
        }
        return sources;
    }

    private static NodeSource withNode(NodeSource source) {
        String text = source.text();
        Matcher service = SERVICE.matcher(text);
        if (NODE.matcher(text).find() || !service.find()) {
            return source;
        }
        String parent = text.matches("(?s).*\\braft\\.(Service|\\*).*") ? "raft.Service" : "Service";
        return new NodeSource(source.file(), text + ADDED_NODE.formatted(service.group(1), parent));
    }

    /** Leaves out a file that no source names, such as the {@code Main} that needs the real network. */
    private static void addUsedNeighbours(List<NodeSource> sources) throws SourceProblem {
        List<Path> unused = neighboursOf(sources.getFirst().file());
        sources.forEach(source -> unused.removeIf(file -> file.endsWith(source.fileName())));
        for (int i = 0; i < sources.size(); i++) {
            String code = sources.get(i).text().replaceAll("(?s)//[^\\n]*|/\\*.*?\\*/", " ");
            for (Path neighbour : List.copyOf(unused)) {
                String className = neighbour.getFileName().toString().replaceFirst("\\.java$", "");
                if (Pattern.compile("\\b" + className + "\\b").matcher(code).find()) {
                    unused.remove(neighbour);
                    sources.add(NodeSource.read(neighbour));
                }
            }
        }
    }

    private static List<Path> neighboursOf(Path file) throws SourceProblem {
        try (Stream<Path> files = Files.list(file.toAbsolutePath().getParent())) {
            return new ArrayList<>(files.map(each -> file.resolveSibling(each.getFileName()))
                    .filter(each -> each.getFileName().toString().matches("\\p{Lu}\\w*\\.java"))
                    .sorted()
                    .toList());
        } catch (IOException e) {
            throw new SourceProblem("cannot list the folder of " + file + ": " + e.getMessage());
        }
    }
}
