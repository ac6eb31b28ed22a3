package bench.explain.lines;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sim.event.Place;

/** A node's compiled classes beside its source text. */
final class Program {
    /** Marks an operand in the recipe of a string concatenation. */
    static final String OPERAND = "\u0001";

    /** Members, as {@code class.name}, that use files, sockets, processes or threads, or that block. */
    private static final Pattern UNSAFE = Pattern.compile(".*\\.wait"
            + "|java/(io/(?!PrintStream\\.print|String)|nio/(file|channels)|net/).*"
            + "|java/lang/(Thread\\.|Process|Runtime\\.|reflect/).*|java/util/(Timer|Scanner|Formatter).*"
            + "|java/util/concurrent/(?!Concurrent|CopyOnWrite|atomic/|TimeUnit\\.(to|[A-Z])).*");

    final Map<ClassDesc, ClassModel> classes = new LinkedHashMap<>();

    /** Every instruction of {@link #classes}, in order. */
    final List<Site> sites = new ArrayList<>();

    /** The string literals, including those inside concatenations. */
    final Set<String> strings = new TreeSet<>();

    /** The source text, with the node's main file first. */
    final Map<Place, String> lines = new LinkedHashMap<>();

    /** Whether mutants of this node could do damage outside the simulator, or block it. */
    boolean usesUnsafeMember;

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
            classes.put(type.thisClass().asSymbol(), type);
            type.constantPool().forEach(this::note);
            type.methods().forEach(method -> sites.addAll(Site.allOf(this, type, method)));
        }
        for (Site site : sites) {
            if (site.instruction instanceof BranchInstruction branch) {
                BranchOperators.apply(site, branch);
            } else if (site.instruction instanceof InvokeInstruction call) {
                CallOperators.apply(site, call);
            }
            ValueOperators.apply(site);
        }
    }

    private void note(PoolEntry entry) {
        if (entry instanceof StringEntry string) {
            strings.addAll(List.of(string.stringValue().split(OPERAND)));
        } else if (entry instanceof MemberRefEntry member) {
            String name = member.owner().asInternalName() + "." + member.name();
            usesUnsafeMember |= UNSAFE.matcher(name).matches();
        }
    }

    /** Returns the other lines that {@code line} depends on directly: one step of a static backward slice. */
    Stream<Place> dependences(Place line) {
        return sites.stream()
                .filter(user -> user.place.equals(line))
                .flatMap(user -> sites.stream().filter(user::dependsOn))
                .map(site -> site.place)
                .filter(other -> !other.equals(line));
    }

    /** Returns the code on a line. The header of a record counts as empty: the compiler writes its methods. */
    String text(Place place) {
        String code = lines.getOrDefault(place, "").replaceFirst("\\s*//.*", "");
        return code.replaceFirst("(\\w+ )*\\brecord \\w+[(<][^;]*$", ";");
    }
}
