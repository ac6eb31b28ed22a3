package bench.source;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import node.Node;
import sim.runtime.NodeCode;
import sim.runtime.NodeEnded;
import sim.runtime.NodeEnvironment;
import sim.runtime.NodeOutput;
import text.Utf8;

/**
 * A node's source file, as JBang sees it: Java with directives in comments.
 *
 * @param file where it is
 * @param text what it says
 * @param compiled its class files, if a build tool has made them already; then the judge does not compile the text
 */
public record NodeSource(Path file, String text, Optional<CompiledNode> compiled) {
    /** The folder of a workspace that holds the code which its exercises build on. */
    public static final String GIVEN_FOLDER = "given";

    private static final String KNOWS_NOTHING_YET = "\n"
            + "    id(), nodes(), peers(), random() and now() are not available in a constructor. Use them in"
            + " whenInitialised(), every() or a handler.";

    /** Classes that are used again keep their JIT-compiled code and Jackson's readers and writers. */
    private static final SourceCache<Nodes> LOADED = new SourceCache<>(64);

    private static final SourceCache<Nodes> PROBED = new SourceCache<>(16);

    public NodeSource(Path file, String text) {
        this(file, text, Optional.empty());
    }

    /**
     * Returns the source of a node on the class path. Its text is empty if the file cannot be found.
     *
     * @throws SourceProblem if {@code type} has no class file
     */
    public static NodeSource of(Class<? extends Node> type) throws SourceProblem {
        var compiled = new CompiledNode(type, Map.of());
        NodeSource main = compiled.sources().getFirst();
        return new NodeSource(main.file(), main.text(), Optional.of(compiled));
    }

    /** Returns this source, which must be {@link #compiled}, with another class for one node. */
    public NodeSource with(String nodeId, Class<? extends Node> type) throws SourceProblem {
        return new NodeSource(file, text, Optional.of(compiled.orElseThrow().with(nodeId, type)));
    }

    /** @throws SourceProblem where there is no such file */
    public static NodeSource read(Path file) throws SourceProblem {
        if (Files.isDirectory(file)) throw new SourceProblem(file + " is a folder; name a .java file in it");
        if (!Files.exists(file)) throw new SourceProblem("there is no file " + file);
        try {
            return new NodeSource(file, Utf8.read(file));
        } catch (Utf8.OtherEncodingException e) {
            throw new SourceProblem(e.getMessage());
        } catch (AccessDeniedException e) {
            throw new SourceProblem(file + " cannot be read: permission denied");
        } catch (IOException e) {
            throw new SourceProblem(file + " cannot be read: " + e.getMessage());
        }
    }

    /** Whether {@code //MAIN} names this class, with or without its package. True if there is no such line. */
    private boolean mayBeMain(String className) {
        var named = directives("MAIN");
        return named.isEmpty()
                || named.contains(className)
                || named.contains(className.substring(className.lastIndexOf('.') + 1));
    }

    /** What follows {@code //NAME} at the beginning of lines, one entry a line. */
    public List<String> directives(String name) {
        return header().values(name);
    }

    ScriptHeader header() {
        return new ScriptHeader(text);
    }

    /** The other sources that this one names, and those that they name in turn, apart from the kernel and the stores' clients. */
    public List<NodeSource> companions() throws SourceProblem {
        return withCompanions().stream().skip(1).toList();
    }

    public String fileName() {
        return String.valueOf(file.getFileName());
    }

    /** Returns this source and its companions, without the solutions and parts that the course gives to build on. */
    public List<NodeSource> ownFiles() throws SourceProblem {
        return NodeFiles.of(this).own();
    }

    public boolean hasGivenCode() throws SourceProblem {
        return NodeFiles.of(this).hasGivenCode();
    }

    List<NodeSource> withCompanions() throws SourceProblem {
        return NodeFiles.of(this).all();
    }

    /**
     * Compiles and loads this source.
     *
     * @throws SourceProblem where it does not compile, or holds no node
     */
    public Nodes load() throws SourceProblem {
        var sources = withCompanions();
        return LOADED.get(sources, () -> load(Compilation.ofNode(sources), Optional.empty(), true));
    }

    /** As {@link #load()}, which has tried this source out, but the nodes tell of each of their steps: see {@link Probe}. */
    public Nodes loadProbed() throws SourceProblem {
        var sources = withCompanions();
        Nodes probed =
                PROBED.get(sources, () -> load(Compilation.ofNode(sources), Optional.of(Probe.Rewrite.NONE), false));
        // Static initialisers are probed too, so a trace would differ if an earlier caller had already run them.
        return new Nodes(probed.reloader().get(), probed.reloader(), probed.hazards());
    }

    /** Like {@link #loadProbed()}, with a further rewrite of each method. */
    public Nodes loadProbed(Probe.Rewrite rewrite) throws SourceProblem {
        return load(Compilation.ofNode(withCompanions()), Optional.of(rewrite), false);
    }

    /** Loads the class files of a source that has been tried out elsewhere. None of its code runs before the run does. */
    public Nodes loadUntried(Map<String, byte[]> classes) throws SourceProblem {
        return load(classes, Optional.empty(), false);
    }

    /** The lines with which this source, run as a process, spoils its own run: see {@link Hazard}. None without our kernel. */
    public List<String> hazardsAsProcess() throws SourceProblem {
        var classes = Compilation.of(this);
        if (classes.values().stream().noneMatch(NodeSource::extendsNode)) return List.of();
        return Lint.of(classes).stream()
                .filter(finding -> finding.hazard() == Hazard.STDIN || finding.hazard() == Hazard.STDOUT)
                .map(Lint.Finding::toString)
                .toList();
    }

    /**
     * The class whose main method makes this source a program.
     *
     * @param classes what it was compiled to: class files by class name
     * @throws SourceProblem where there is none, or nobody says which, or it has no node to serve
     */
    public String mainClass(Map<String, byte[]> classes) throws SourceProblem {
        if (classes.values().stream().noneMatch(NodeSource::extendsNode)) throw hasNoNode();
        var withMain = classes.keySet().stream()
                .filter(name -> declaresMain(classes.get(name)) || isNamedMain(name) && inheritsMain(name, classes))
                .toList();
        var chosen = withMain.stream().filter(this::mayBeMain).toList();
        if (chosen.size() == 1) return chosen.getFirst();
        if (withMain.isEmpty())
            throw new SourceProblem(file + " has no main method: its node needs void main() { serve(); }");
        throw new SourceProblem(file + " has main methods in " + String.join(", ", withMain)
                + "; add a line //MAIN with the class to run");
    }

    /**
     * Makes the node that is a program's main class, as the program will: it would be started and started again, and say nothing.
     * Another main class may do as it likes.
     *
     * @throws SourceProblem where that throws, or does not come to an end
     */
    public void tryOut(Map<String, byte[]> classes, String mainClass) throws SourceProblem {
        var loader = new GuardedLoader(guarded(classes, Optional.empty()), compiled);
        var type = loader.named(mainClass);
        if (Node.class.isAssignableFrom(type)) tryOut(loader, classes.keySet(), constructor(type));
    }

    /** Returns the name of the node's class among these class files, without running any of their code. */
    public String nodeClassName(Map<String, byte[]> classes) throws SourceProblem {
        var type = nodeClass(new GuardedLoader(classes, compiled), classes);
        constructor(type); // throws unless it has one without parameters
        return type.getName();
    }

    private boolean isNamedMain(String className) {
        return !directives("MAIN").isEmpty() && mayBeMain(className);
    }

    private static boolean declaresMain(byte[] classFile) {
        return ClassFile.of().parse(classFile).methods().stream()
                .anyMatch(method -> method.methodName().equalsString("main"));
    }

    private static boolean inheritsMain(String className, Map<String, byte[]> classes) {
        return ClassFile.of()
                .parse(classes.get(className))
                .superclass()
                .map(parent -> parent.asInternalName().replace('/', '.'))
                .filter(classes::containsKey)
                .filter(parent -> declaresMain(classes.get(parent)) || inheritsMain(parent, classes))
                .isPresent();
    }

    private SourceProblem hasNoNode() {
        return new SourceProblem(file + " has no node: no class in it extends node.Node");
    }

    private static boolean extendsNode(byte[] classFile) {
        var parent = ClassFile.of().parse(classFile).superclass();
        return parent.isPresent()
                && parent.get().asInternalName().equals(Node.class.getName().replace('.', '/'));
    }

    private Nodes load(Map<String, byte[]> classes, Optional<Probe.Rewrite> probed, boolean triesOut)
            throws SourceProblem {
        var guarded = guarded(classes, probed);
        var loader = new GuardedLoader(guarded, compiled);
        var type = nodeClass(loader, classes);
        for (String name : compiled.map(CompiledNode::names).orElse(List.of(type.getName()))) {
            var constructor = constructor(loader.named(name));
            if (triesOut) {
                tryOut(loader, classes.keySet(), constructor);
            }
        }
        var hazards = Lint.of(classes).stream().map(Lint.Finding::toString).toList();
        Supplier<Class<?>> reload = () -> new GuardedLoader(guarded, compiled).named(type.getName());
        if (Statics.mayHoldState(classes.values())) { // each has its own, as in a process of its own
            Supplier<Node> maker = () -> remake(reload.get());
            return new Nodes(maker, () -> maker, hazards);
        }
        return new Nodes(remaker(type), () -> remaker(reload.get()), hazards);
    }

    private Map<String, byte[]> guarded(Map<String, byte[]> classes, Optional<Probe.Rewrite> probed) {
        var guarded = new TreeMap<String, byte[]>();
        classes.forEach((name, bytes) -> guarded.put(name, Guard.guard(bytes, classes, this, probed)));
        return guarded;
    }

    private Supplier<Node> remaker(Class<?> type) {
        return () -> remake(type);
    }

    private Node remake(Class<?> type) {
        try {
            return make(constructor(classOfCurrentNode(type)));
        } catch (SourceProblem e) {
            throw new NodeEnded(e.getMessage());
        }
    }

    private Class<?> classOfCurrentNode(Class<?> usual) {
        if (compiled.isPresent() && usual.getClassLoader() instanceof GuardedLoader loader) {
            return loader.named(compiled.get().nameFor(NodeEnvironment.current().nodeId()));
        }
        return usual;
    }

    private Class<?> nodeClass(GuardedLoader loader, Map<String, byte[]> classes) throws SourceProblem {
        if (compiled.isPresent()) {
            return loader.named(compiled.get().name());
        }
        var nodes = classes.keySet().stream()
                .sorted()
                .map(loader::named)
                .filter(type -> Node.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()))
                .toList();
        var main = directives("MAIN");
        var chosen = nodes.stream().filter(type -> mayBeMain(type.getName())).toList();
        if (chosen.size() == 1) return chosen.getFirst();
        var names = String.join(", ", nodes.stream().map(Class::getName).toList());
        if (nodes.isEmpty()) throw hasNoNode();
        if (chosen.isEmpty())
            throw new SourceProblem(file + " says //MAIN " + String.join(" ", main) + ", but its nodes are: " + names);
        throw new SourceProblem(file + " has several nodes: " + names + "; add a line //MAIN with the one to run");
    }

    /** One without parameters, but for the object around an inner class: all classes of a compact source file are inner. */
    private Constructor<?> constructor(Class<?> type) throws SourceProblem {
        var around = type.getEnclosingClass();
        return Stream.of(type.getDeclaredConstructors())
                .filter(constructor -> constructor.getParameterCount() == 0
                        || around != null
                                && List.of(constructor.getParameterTypes()).equals(List.of(around)))
                .peek(constructor -> constructor.setAccessible(true))
                .findFirst()
                .orElseThrow(() ->
                        new SourceProblem(file + ": " + type.getName() + " needs a constructor without parameters"));
    }

    /** What throws or does not end does so now, and not in the middle of a run: static initialisers too. */
    private void tryOut(GuardedLoader loader, Set<String> classes, Constructor<?> constructor) throws SourceProblem {
        var printed = new NodeOutput.Lines(line -> {}); // each run tells it
        var making = new FutureTask<>(() -> NodeOutput.into(printed, () -> {
            initialise(loader, classes);
            return make(constructor);
        }));
        var thread = Thread.ofPlatform().daemon().start(making);
        try {
            Watchdog.await(making, thread);
        } catch (TimeoutException e) {
            var place = place(thread.getStackTrace());
            Guard.stop(thread);
            throw new SourceProblem(file + place + ": the node's constructor does not return");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SourceProblem problem) throw problem;
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SourceProblem("interrupted while constructing a node of " + file);
        }
        if (printed.hasStdout())
            throw new SourceProblem(file
                    + printed.stdoutBegunAt().map(this::line).orElse("")
                    + ": the node prints to stdout while it is constructed, and Maelstrom reads every line"
                    + " there as a message. Print to System.err, or call log() in whenInitialised() or"
                    + " later.");
    }

    private String place(StackTraceElement[] trace) {
        return Guard.place(trace).map(this::line).orElse("");
    }

    /** Returns what follows this file's name in a message. The frame may be in another of the node's files. */
    private String line(StackTraceElement frame) {
        String otherFile = fileName().equals(frame.getFileName()) ? "" : ": " + frame.getFileName();
        return otherFile + ":" + frame.getLineNumber();
    }

    private void initialise(GuardedLoader loader, Set<String> classes) throws SourceProblem {
        try {
            for (var name : classes) Class.forName(name, true, loader);
        } catch (ClassNotFoundException | LinkageError | NodeEnded e) {
            throw problem(e);
        }
    }

    private Node make(Constructor<?> constructor) throws SourceProblem {
        return (Node) instance(constructor);
    }

    private Object instance(Constructor<?> constructor) throws SourceProblem {
        try {
            var around = new ArrayList<Object>();
            for (var type : constructor.getParameterTypes()) around.add(instance(constructor(type)));
            return constructor.newInstance(around.toArray());
        } catch (InvocationTargetException e) {
            throw problem(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new SourceProblem(file + ": the node cannot be constructed: " + e);
        } catch (LinkageError | NodeEnded e) {
            throw problem(e); // from a static initialiser
        }
    }

    private SourceProblem problem(Throwable thrown) {
        boolean isStatic = thrown instanceof ExceptionInInitializerError;
        var cause = isStatic && thrown.getCause() != null ? thrown.getCause() : thrown;
        var what = cause instanceof NodeEnded ended ? ended.getMessage() : "throws " + NodeCode.describe(cause);
        var hint = cause instanceof NullPointerException ? KNOWS_NOTHING_YET : "";
        return new SourceProblem(file + place(cause.getStackTrace()) + ": the node's "
                + (isStatic ? "static initialiser " : "constructor ") + what + hint);
    }

    /** Loads the classes of one source. */
    private static final class GuardedLoader extends ClassLoader {
        private final Map<String, byte[]> classes;
        private final Optional<CompiledNode> compiled;

        /** @param classes guarded class files by class name */
        GuardedLoader(Map<String, byte[]> classes, Optional<CompiledNode> compiled) {
            super(Guard.LOADER, compiled.map(CompiledNode::loader).orElse(NodeSource.class.getClassLoader()));
            this.classes = classes;
            this.compiled = compiled;
            setDefaultAssertionStatus(true);
        }

        Class<?> named(String name) {
            try {
                return loadClass(name);
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }

        /** The kernel reads a record's class file to cite its line. */
        @Override
        public InputStream getResourceAsStream(String name) {
            var bytes = classes.get(name.replaceFirst("\\.class$", "").replace('/', '.'));
            return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
        }

        /** Looks here before it asks the parent, because a test's class path may have the same classes, unguarded. */
        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            // The JVM wants an enclosing class from the same loader, even if the node never runs its code.
            byte[] bytes = Optional.ofNullable(classes.get(name))
                    .or(() -> compiled.flatMap(node -> node.ownClassFile(name)))
                    .orElse(null);
            return bytes == null ? super.loadClass(name, resolve) : defineClass(name, bytes, 0, bytes.length);
        }
    }
}
