package bench.explain.lines;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.event.Place;

/** A node's compiled classes beside its source text. */
final class Program {
    /** Every instruction of its classes, in order. */
    final List<Site> sites = new ArrayList<>();

    /** The source text, with the node's main file first. */
    final Map<Place, String> lines = new LinkedHashMap<>();

    Program(NodeSource source) throws SourceProblem {
        List<NodeSource> files = new ArrayList<>(source.companions());
        files.addFirst(source);
        for (NodeSource file : files) {
            String name = file.file().getFileName().toString();
            List<String> text = file.text().lines().toList();
            for (int i = 0; i < text.size(); i++) {
                lines.put(new Place(name, i + 1), text.get(i).strip());
            }
        }
        for (byte[] bytes : Compilation.of(source).values()) {
            ClassModel type = ClassFile.of().parse(bytes);
            type.methods().forEach(method -> sites.addAll(Site.allOf(type, method)));
        }
    }

    /** Returns the other lines that {@code line} depends on directly: one step of a static backward slice. */
    Stream<Place> dependences(Place line) {
        Set<Place> inserting =
                sites.stream().filter(Site::inserts).map(Site::place).collect(Collectors.toSet());
        List<Site> users =
                sites.stream().filter(user -> user.place().equals(line)).toList();
        Stream<Site> ofMembers = users.stream().flatMap(user -> sites.stream().filter(user::dependsOn));
        Stream<Site> ofVariables = sites.stream()
                .filter(other -> other.instruction() instanceof StoreInstruction || inserting.contains(other.place()))
                .filter(other -> users.stream().anyMatch(user -> user.readsVariableOf(other)));
        return Stream.concat(ofMembers, ofVariables).map(site -> site.place()).filter(other -> !other.equals(line));
    }

    /** Returns the code on a line. The header of a record counts as empty: the compiler writes its methods. */
    String text(Place place) {
        String code = lines.getOrDefault(place, "").replaceFirst("\\s*//.*", "");
        return code.replaceFirst("(\\w+ )*\\brecord \\w+[(<][^;]*$", ";");
    }
}
