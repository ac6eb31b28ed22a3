package api;

import bench.gallery.Exhibit;
import bench.support.ExitCodes;
import bench.workload.Options;
import bench.workload.Workloads;
import broker.kafka.ServedRequests;
import cli.Bench;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import junit.install.Install;
import junit.testnode.TestNode;
import node.Json;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import site.Book;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import workshop.exercise.AnomalyCatalog;

/** Lists the names that scripts and clients rely on. */
final class PublicNames {
    /** The record that each JSON document is written from. */
    private static final Map<String, String> DOCUMENTS = Map.of(
            "check", "bench.report.CheckSummary",
            "check --search", "bench.report.SearchResult",
            "judge", "bench.report.JudgedHistory",
            "progress", "cli.ProgressCommand$Document",
            "score", "score.Scores",
            "score --sweep", "score.Sweeps");

    private final ApiList list = new ApiList();

    private PublicNames() {}

    static ApiList all() throws ReflectiveOperationException {
        var names = new PublicNames();
        names.addCommandLines();
        names.addExitCodes();
        names.addAnomalies();
        for (Map.Entry<String, String> document : DOCUMENTS.entrySet()) {
            JavaType type = Json.MAPPER.constructType(Class.forName(document.getValue()));
            names.addKeys("JSON keys of " + document.getKey(), "", type);
        }
        names.list.add("Kafka requests", ServedRequests.withVersions());
        return names.list;
    }

    private void addCommandLines() throws ClassNotFoundException {
        JsonNode catalog = Json.MAPPER.readTree(Path.of("jbang-catalog.json"));
        list.add("aliases", catalog.get("aliases").propertyNames());

        var commands =
                new ArrayList<>(Bench.commandLine(List.of()).getSubcommands().values());
        commands.addAll(Book.commandLine().getSubcommands().values());
        commands.addAll(List.of(TestNode.commandLine(), Install.commandLine()));
        commands.add(new CommandLine(Class.forName("broker.Options")));
        commands.removeIf(command -> command.getCommandSpec().usageMessage().hidden());
        for (CommandLine command : commands) {
            CommandSpec spec = command.getCommandSpec();
            for (OptionSpec option : spec.options()) {
                list.add("options of " + spec.name(), List.of(option.names()));
            }
        }
    }

    private void addExitCodes() throws IllegalAccessException {
        for (Field code : ExitCodes.class.getFields()) {
            list.add("exit codes", List.of(code.getName() + " " + code.getInt(null)));
        }
    }

    /** The catalogue also names the anomalies that the simulator finds without a checker. */
    private void addAnomalies() {
        for (String workload : Workloads.names()) {
            Options options = Exhibit.trials("-w " + workload).getFirst().options();
            list.add("workloads", List.of(workload));
            list.add("anomalies", Workloads.named(workload).checker(options).anomalies());
        }
        list.add("anomalies", AnomalyCatalog.read(Path.of("")).names());
    }

    private void addKeys(String heading, String prefix, JavaType type) {
        if (type.getContentType() != null) {
            addKeys(heading, prefix, type.getContentType());
        } else if (type.isRecordType()) {
            for (BeanPropertyDefinition property : properties(type)) {
                String path = prefix + property.getName();
                list.add(heading, List.of(path));
                addKeys(heading, path + ".", property.getPrimaryType());
            }
        }
    }

    private static List<BeanPropertyDefinition> properties(JavaType type) {
        ClassIntrospector introspector = Json.MAPPER.serializationConfig().classIntrospectorInstance();
        return introspector
                .introspectForSerialization(type, introspector.introspectClassAnnotations(type))
                .findProperties();
    }
}
