package bench.explain.flow;

import bench.explain.graph.Endpoints;
import bench.explain.graph.Phrases;
import java.util.List;

/**
 * A place that holds data: a field of a node, or a key of a key-value service.
 *
 * @param owner the node or the service
 * @param name the field as a trace names it, such as {@code logs[9].entries}, or the key
 */
record Cell(String owner, String name) {
    boolean isInStore() {
        return Endpoints.isService(owner);
    }

    /** Returns the Java fields on the way to this cell: {@code logs} and {@code entries}. */
    List<String> fields() {
        return List.of(name.replaceAll("\\[.*?](?=\\.|\\[|$)", "").split("\\."));
    }

    @Override
    public String toString() {
        String shortName = Phrases.abbreviate(name, Words.WIDTH);
        return isInStore() ? "key `" + shortName + "` of " + owner : "`" + shortName + "`";
    }
}
