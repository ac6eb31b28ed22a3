package tools.dist;

import bench.source.NodeSource;
import bench.source.ScriptHeader;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import node.Json;
import tools.jackson.databind.JsonNode;

/**
 * The catalog of the archive. It keeps the judge's verbs and the nodes, because every other script needs libraries that
 * JBang would have to download.
 *
 * @param text the catalog file
 * @param omitted the aliases that were left out, so that the launcher can say so
 * @param omittedScripts the scripts that cannot run offline
 */
record OfflineCatalog(String text, List<String> omitted, Set<String> omittedScripts) {
    static final String FILE = "jbang-catalog.json";
    static final String JUDGE_SCRIPT = "shared/cli/Bench.java";

    /** The archive's compiled judge is this script, so there the judge's script has the maintainers' verbs too. */
    static final String TOOLS_SCRIPT = "shared/tools/Tools.java";

    /** Verbs of the judge that start one of the omitted scripts. */
    private static final Set<String> NEED_A_CLONE = Set.of("dist", "cluster", "durability");

    static OfflineCatalog of(Path root) throws IOException {
        String complete = Files.readString(root.resolve(FILE)).replace(TOOLS_SCRIPT, JUDGE_SCRIPT);
        var omitted = new ArrayList<String>();
        var omittedScripts = new HashSet<String>();
        for (Map.Entry<String, JsonNode> alias :
                Json.MAPPER.readTree(complete).get("aliases").properties()) {
            JsonNode entry = alias.getValue();
            String script =
                    entry.path("script").asString(entry.get("script-ref").asString());
            if (!script.equals(JUDGE_SCRIPT) && !isPlainNode(root.resolve(script))) {
                omittedScripts.add(script);
            }
            if (omittedScripts.contains(script) || NEED_A_CLONE.contains(alias.getKey())) {
                omitted.add(alias.getKey());
            }
        }
        return new OfflineCatalog(without(omitted, complete), omitted, omittedScripts);
    }

    /** Whether the script is a node that the judge can compile with the kernel and Jackson alone. */
    private static boolean isPlainNode(Path script) {
        try {
            NodeSource source = NodeSource.read(script);
            source.companions();
            var header = new ScriptHeader(source.text());
            return header.sources().stream().anyMatch(path -> path.contains("shared/node/"))
                    && header.words("DEPS").stream().allMatch(library -> library.contains(":jackson-databind:"));
        } catch (SourceProblem e) {
            return false;
        }
    }

    /** Works on lines, because the launcher reads the catalog as one alias per line. */
    private static String without(List<String> aliases, String catalog) {
        String kept = catalog.lines()
                .filter(line -> aliases.stream().noneMatch(alias -> line.strip().startsWith("\"" + alias + "\":")))
                .collect(Collectors.joining("\n", "", "\n"));
        return kept.replaceAll(",(\n\\s*})", "$1"); // the last alias may have been removed
    }
}
