package bench.source;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import node.Node;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/** Compiles sources in memory, against the kernel and Jackson. */
public final class Compilation {
    private static final int ERRORS_SHOWN = 5;

    private static final String AMBIGUOUS_HANDLER =
            "\nThe handler's name belongs to several methods, one of which may be"
                    + " Node's own. Rename your method, or use a lambda such as request -> read(request).";

    private static final String NO_PREVIEW =
            "\nThe judge does not support //PREVIEW or --enable-preview. Write this without preview features.";

    /** What came of the sources that were compiled: a story needs those of a check again, the gallery needs some many times. */
    private static final SourceCache<Map<String, byte[]>> COMPILED = new SourceCache<>(512);

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Keeps the archives open: to read them takes about as long as to compile a node. No two threads may share one. */
    private static final ThreadLocal<JavaFileManager> FILES =
            ThreadLocal.withInitial(() -> COMPILER.getStandardFileManager(null, Locale.ROOT, null));

    private Compilation() {}

    /**
     * @return class files by class name
     * @throws SourceProblem with the compiler's messages, each with its file and line
     */
    public static Map<String, byte[]> of(NodeSource source) throws SourceProblem {
        return ofNode(source.withCompanions());
    }

    /** @param sources a node, followed by its companions */
    public static Map<String, byte[]> ofNode(List<NodeSource> sources) throws SourceProblem {
        var compiled = sources.getFirst().compiled();
        if (compiled.isPresent()) {
            return compiled.get().classes();
        }
        for (var each : sources) checkDependencies(each);
        return COMPILED.get(sources, () -> of(sources, classPath()));
    }

    /** Compiles exactly these sources, against any class path. */
    public static Map<String, byte[]> of(List<NodeSource> sources, String classPath) throws SourceProblem {
        if (COMPILER == null)
            throw new SourceProblem("this Java installation has no compiler. Install a JDK, not a JRE.");
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var output = new Output(FILES.get());
        var options = List.of("-proc:none", "-g", "-nowarn", "-classpath", classPath);
        var units = sources.stream().map(Text::new).toList();
        var itsOwnTrouble = new StringWriter(); // a page of stack trace, should it fail
        if (!COMPILER.getTask(itsOwnTrouble, output, diagnostics, options, null, units)
                .call())
            throw new SourceProblem(missingSources(diagnostics.getDiagnostics(), sources)
                    + errors(diagnostics.getDiagnostics(), itsOwnTrouble.toString(), sources));
        var classes = new TreeMap<String, byte[]>();
        output.classes.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return Collections.unmodifiableMap(classes);
    }

    private static void checkDependencies(NodeSource source) throws SourceProblem {
        for (var dependency : source.header().words("DEPS"))
            if (!dependency.startsWith("tools.jackson.core:jackson-databind:"))
                throw new SourceProblem(source.file() + " needs " + dependency
                        + ", but a simulated node can use only the JDK, shared/node, shared/kv and"
                        + " Jackson. Remove the //DEPS line, or export a program with JBang and judge it"
                        + " with: check --bin PROGRAM");
    }

    /**
     * Where the kernel and Jackson are loaded from, and nothing else: the compiler lists all of each archive, which costs it more
     * than a node's source does.
     */
    private static String classPath() {
        return Stream.of(Node.class, JsonMapper.class, JsonParser.class, JsonProperty.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString())).toString()) // which may have spaces in it
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Comes before the errors, which can fill a screen. */
    private static String missingSources(
            List<Diagnostic<? extends JavaFileObject>> diagnostics, List<NodeSource> sources) {
        var names = new ArrayList<String>();
        for (var diagnostic : diagnostics) {
            if (diagnostic.getSource() instanceof Text text) {
                MissingSources.unresolvedName(diagnostic, text.source).ifPresent(names::add);
            }
        }
        return MissingSources.advice(names, sources);
    }

    private static String errors(
            List<Diagnostic<? extends JavaFileObject>> diagnostics, String trouble, List<NodeSource> sources) {
        if (!trouble.isEmpty())
            return sources.getFirst().file()
                    + " crashes the compiler. If it has an expression with thousands of terms, split it up.";
        var errors = diagnostics.stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .map(diagnostic -> describe(diagnostic, sources))
                .toList();
        var shown = String.join("\n", errors.subList(0, Math.min(ERRORS_SHOWN, errors.size())));
        return errors.size() <= ERRORS_SHOWN ? shown : shown + "\n... and " + (errors.size() - ERRORS_SHOWN) + " more";
    }

    private static String describe(Diagnostic<? extends JavaFileObject> diagnostic, List<NodeSource> sources) {
        var message = KernelMisuse.reword(diagnostic.getMessage(Locale.ROOT), sources);
        if (diagnostic.getCode().contains(".preview")) {
            message = message.lines().findFirst().orElse("") + NO_PREVIEW;
        }
        if (!(diagnostic.getSource() instanceof Text text)) return message;
        if (diagnostic.getCode().equals("compiler.err.bad.file.name"))
            return text.source.file()
                    + " has a method or a field outside any class, which Java allows only if the file's name is a"
                    + " valid class name. Move it into the class that extends Node.";
        long number = diagnostic.getLineNumber();
        var line = text.source
                .text()
                .lines()
                .skip(Math.max(0, number - 1))
                .findFirst()
                .orElse("");
        String advice = message.startsWith("reference to on is ambiguous")
                ? AMBIGUOUS_HANDLER
                : MissingImports.advice(diagnostic, text.source);
        return text.source.file() + ":" + number + ": " + message + "\n    " + line.strip() + advice;
    }

    private static final class Text extends SimpleJavaFileObject {
        private final NodeSource source;

        Text(NodeSource source) {
            super(source.file().toAbsolutePath().toUri(), Kind.SOURCE);
            this.source = source;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source.text();
        }

        /** A file need not be named as its class: {@code 3c.java} could not be. */
        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return kind == Kind.SOURCE;
        }
    }

    private static final class Output extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> classes = new TreeMap<>();

        Output(JavaFileManager standard) {
            super(standard);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("mem:///" + className.replace('.', '/') + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() throws IOException {
                    var bytes = new ByteArrayOutputStream();
                    classes.put(className, bytes);
                    return bytes;
                }
            };
        }
    }
}
