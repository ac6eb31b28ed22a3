package tools.lint;

import bench.support.Folders;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import tools.lint.SourceTree.Kind;

/**
 * Compiles files with {@code -Xlint:all}, and reports every warning in them as a problem.
 *
 * <p>This is {@code -Werror} for the checked files only. The option itself would also fail on a warning in an exempt
 * file that has to be compiled with them.
 */
final class CompilerCheck {
    private static final List<String> LIBRARY_OPTIONS = List.of("-Xlint:all", "-implicit:none", "-Xprefer:source");

    /**
     * No class can be named after {@code 3d.java}, so javac calls the class in it "auxiliary", and warns when another
     * file uses it. The risk is that javac cannot find such a class by its name, but JBang passes it every file.
     */
    private static final List<String> SCRIPT_OPTIONS = List.of("-Xlint:all,-auxiliaryclass", "-implicit:class");

    private static final List<String> OPTIONS = List.of("-proc:none", "-Xmaxwarns", "100000");

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final SourceTree tree;

    CompilerCheck(SourceTree tree) {
        this.tree = tree;
    }

    /** Checks those of {@code files} that are not tests. */
    List<Problem> run(List<Path> files) throws IOException {
        var checked = Set.copyOf(files);
        var problems = new ArrayList<Problem>();
        Path classes = Files.createTempDirectory("lint-");
        try (var fileManager = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            var sourcePath =
                    tree.sourcePath().stream().filter(Files::isDirectory).toList();
            fileManager.setLocationFromPaths(StandardLocation.SOURCE_PATH, sourcePath);
            var classPath = new ArrayList<>(List.of(classes));
            fileManager.getLocationAsPaths(StandardLocation.CLASS_PATH).forEach(classPath::add);
            fileManager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            fileManager.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
            var library = ofKind(Kind.LIBRARY, files);
            if (!library.isEmpty()) {
                problems.addAll(compile(fileManager, library, LIBRARY_OPTIONS, checked));
            }
            for (var script : scriptsCovering(ofKind(Kind.SCRIPT, files))) {
                problems.addAll(compile(fileManager, script.sources(), SCRIPT_OPTIONS, checked));
            }
        } finally {
            Folders.delete(classes);
        }
        return problems;
    }

    private List<Path> ofKind(Kind kind, List<Path> files) {
        return files.stream().filter(file -> tree.kindOf(file) == kind).toList();
    }

    /** A part is compiled with the first runnable script that uses it, or alone if none does. */
    private Set<Script> scriptsCovering(List<Path> files) throws IOException {
        var covering = new HashMap<Path, Script>();
        for (var file : ofKind(Kind.SCRIPT, tree.javaFiles())) {
            if (Script.isRunnable(file)) {
                var script = Script.of(file);
                covering.put(file, script);
                script.sources().forEach(part -> covering.putIfAbsent(part, script));
            }
        }
        var scripts = new LinkedHashSet<Script>();
        for (var file : files) {
            scripts.add(covering.containsKey(file) ? covering.get(file) : Script.of(file));
        }
        return scripts;
    }

    private List<Problem> compile(
            StandardJavaFileManager fileManager,
            Collection<Path> sources,
            List<String> moreOptions,
            Set<Path> checked) {
        var options = new ArrayList<>(OPTIONS);
        options.addAll(moreOptions);
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var units = fileManager.getJavaFileObjectsFromPaths(sources);
        compiler.getTask(null, new LibraryOutput(fileManager), diagnostics, options, null, units)
                .call();

        var problems = new ArrayList<Problem>();
        for (var diagnostic : diagnostics.getDiagnostics()) {
            var source = diagnostic.getSource();
            boolean isInSource = source != null && source.getKind() == JavaFileObject.Kind.SOURCE;
            var file =
                    isInSource ? fileManager.asPath(source) : sources.iterator().next();
            // An error counts in any file, because it stops the compiler before it has found all the warnings.
            boolean isError = diagnostic.getKind() == Diagnostic.Kind.ERROR;
            boolean isWarning = !isError && diagnostic.getKind() != Diagnostic.Kind.NOTE;
            if (isError || (isWarning && isInSource && checked.contains(file))) {
                long line = Math.max(1, diagnostic.getLineNumber());
                problems.add(new Problem(file, line, diagnostic.getMessage(Locale.ROOT), "javac"));
            }
        }
        return problems;
    }

    /** Keeps only the classes of the source path, so that the kernel is not compiled again for every script. */
    private static final class LibraryOutput extends ForwardingJavaFileManager<JavaFileManager> {
        LibraryOutput(JavaFileManager fileManager) {
            super(fileManager);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) throws IOException {
            if (contains(StandardLocation.SOURCE_PATH, sibling) && className.contains(".")) {
                return super.getJavaFileForOutput(location, className, kind, sibling);
            }
            return new SimpleJavaFileObject(URI.create("discarded:///output.class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return OutputStream.nullOutputStream();
                }
            };
        }
    }
}
