package bench.explain.lines.mutation;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.trace.Place;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A node's compiled classes beside its source text, and the mutations that apply to them. */
public final class Program {
    /** Marks an operand in the recipe of a string concatenation. */
    static final String OPERAND = "\u0001";

    /** Classes for files, sockets, threads and blocking. */
    private static final Pattern UNSAFE = Pattern.compile("java/(io/(File|Random|.*Input|.*Reader)|nio/file|net/"
            + "|nio/channels|lang/(Thread|Process|Runtime$)|util/(Timer|Scanner)"
            + "|util/concurrent/(?!Concurrent|CopyOnWrite|atomic/)).*");

    private final NodeSource source;
    private final Map<ClassDesc, ClassModel> classes = new LinkedHashMap<>();
    private final Map<String, List<String>> linesByFile = new HashMap<>();
    private final Set<String> strings = new TreeSet<>();
    private final List<Site> sites = new ArrayList<>();
    private boolean usesUnsafeClass;

    public Program(NodeSource source) throws SourceProblem {
        this.source = source;
        List<NodeSource> files = new ArrayList<>(source.companions());
        files.add(source);
        for (NodeSource file : files) {
            linesByFile.put(file.file().getFileName().toString(), file.text().lines().toList());
        }
        for (byte[] bytes : Compilation.of(source).values()) {
            ClassModel type = ClassFile.of().parse(bytes);
            classes.put(type.thisClass().asSymbol(), type);
            type.constantPool().forEach(this::note);
        }
        for (ClassModel type : classes.values()) {
            for (MethodModel method : type.methods()) {
                sites.addAll(Site.allOf(this, type, method));
            }
        }
    }

    private void note(PoolEntry entry) {
        if (entry instanceof StringEntry string) {
            strings.addAll(List.of(string.stringValue().split(OPERAND)));
        } else if (entry instanceof ClassEntry type) {
            usesUnsafeClass |= UNSAFE.matcher(type.asInternalName()).matches();
        }
    }

    public NodeSource source() {
        return source;
    }

    public List<ClassModel> classes() {
        return List.copyOf(classes.values());
    }

    /** Returns every instruction, in the order of the class files. */
    public List<Site> sites() {
        return List.copyOf(sites);
    }

    /** Whether mutants of this node can neither do damage outside the simulator nor block it. */
    public boolean isSafeToMutate() {
        return !usesUnsafeClass;
    }

    /** Returns the class if it is one of the node's own. */
    Optional<ClassModel> find(ClassDesc type) {
        return Optional.ofNullable(classes.get(type));
    }

    /** Returns the string literals, including those inside concatenations. */
    Set<String> strings() {
        return strings;
    }

    /** Returns the text of a line without its trailing comment, or "" if there is no such line. */
    public String text(Place place) {
        List<String> lines = linesByFile.getOrDefault(place.file(), List.of());
        if (place.line() < 1 || place.line() > lines.size()) {
            return "";
        }
        String line = lines.get(place.line() - 1);
        int comment = line.indexOf("//");
        return (comment < 0 ? line : line.substring(0, comment)).strip();
    }
}
