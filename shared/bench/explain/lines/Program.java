package bench.explain.lines;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.trace.Place;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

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
    final List<Site> sites = new ArrayList<>();

    /** The string literals, including those inside concatenations. */
    final Set<String> strings = new TreeSet<>();

    private final Map<String, List<String>> linesByFile = new HashMap<>();
    private boolean usesUnsafeMember;

    Program(NodeSource source) throws SourceProblem {
        List<NodeSource> files = new ArrayList<>(source.companions());
        files.add(source);
        for (NodeSource file : files) {
            List<String> lines = file.text().lines().toList();
            linesByFile.put(file.file().getFileName().toString(), lines);
        }
        for (byte[] bytes : Compilation.of(source).values()) {
            ClassModel type = ClassFile.of().parse(bytes);
            classes.put(type.thisClass().asSymbol(), type);
            type.constantPool().forEach(this::note);
            type.methods().forEach(method -> sites.addAll(Site.allOf(this, type, method)));
        }
        for (Site site : sites) {
            BranchOperators.apply(site);
            CallOperators.apply(site);
            ValueOperators.apply(site);
        }
        sites.removeIf(site -> site.mutations.isEmpty());
    }

    private void note(PoolEntry entry) {
        if (entry instanceof StringEntry string) {
            strings.addAll(List.of(string.stringValue().split(OPERAND)));
        } else if (entry instanceof MemberRefEntry member) {
            String name = member.owner().asInternalName() + "." + member.name();
            usesUnsafeMember |= UNSAFE.matcher(name).matches();
        }
    }

    /** Whether mutants of this node can neither do damage outside the simulator nor block it. */
    boolean isSafeToMutate() {
        return !usesUnsafeMember;
    }

    /** Returns the code on a line. The header of a record counts as empty: the compiler writes its methods. */
    String text(Place place) {
        List<String> lines = linesByFile.getOrDefault(place.file(), List.of());
        String line = place.line() < 1 || place.line() > lines.size() ? "" : lines.get(place.line() - 1);
        return line.replaceFirst("//.*", "")
                .replaceFirst("\\brecord \\w+[(<][^;]*$", ";")
                .strip();
    }
}
