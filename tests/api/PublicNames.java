package api;

import bench.gallery.Exhibit;
import bench.gallery.Variant;
import bench.source.ScriptHeader;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.workload.Options;
import bench.workload.Workloads;
import broker.kafka.ServedRequests;
import cli.Check;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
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
import score.TunedNode;
import site.Book;
import site.Knob;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.lint.Lint;
import workshop.exercise.AnomalyCatalog;

/** Lists the names that scripts and clients rely on. */
final class PublicNames {
    /** The commands that have no public parser, by class name. */
    private static final List<String> PROGRAMS = List.of("Tests", "broker.Options", "tools.format.Format");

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

    static ApiList all() throws IOException, ReflectiveOperationException {
        var names = new PublicNames();
        names.addCommandLines();
        names.addKnobs();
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

        var commands = new ArrayList<>(Check.verbs());
        commands.addAll(Book.commandLine().getSubcommands().values());
        commands.addAll(List.of(TestNode.commandLine(), Install.commandLine(), Lint.commandLine()));
        for (String program : PROGRAMS) {
            commands.add(new CommandLine(Class.forName(program)));
        }
        for (CommandLine command : commands) {
            CommandSpec spec = command.getCommandSpec();
            for (OptionSpec option : spec.options()) {
                list.add("options of " + spec.name(), List.of(option.names()));
            }
        }
    }

    /** A design's name must keep meaning the same file. */
    private void addKnobs() throws IOException {
        for (Knob knob : Knob.all(Path.of(""))) {
            for (Knob.Design design : knob.designs()) {
                list.add("designs of book --knob " + knob.stage(), List.of(design.name() + ": " + design.location()));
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

    /** Compiles each of the variants, to find the constants that {@code --sweep} offers. */
    static ApiList of(List<Variant> variants) throws IOException, SourceProblem {
        var list = new ApiList();
        for (Variant variant : variants) {
            String heading = "variant " + variant.toString().replace(".java", "");
            for (String name : new ScriptHeader(Files.readString(variant.file())).words("MAIN")) {
                list.add(heading, List.of("class " + name));
            }
            for (score.Constant constant : new TunedNode(variant.file()).constants()) {
                list.add(heading, List.of("sweep " + constant.name()));
            }
        }
        return list;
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
