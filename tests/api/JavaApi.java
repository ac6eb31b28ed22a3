package api;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Lists the signatures in source files. The compiler reads only their declarations. */
final class JavaApi {
    private final Elements elements;
    private final Map<TypeElement, String> headings = new HashMap<>();

    private JavaApi(Elements elements) {
        this.elements = elements;
    }

    /**
     * Each heading has a type's path as well as its name, because {@code //SOURCES} lines depend on that.
     *
     * @param dependencies other sources that {@code files} need, and that are not on the class path
     */
    static ApiList of(List<Path> files, List<Path> dependencies) throws IOException {
        return of(files, dependencies, System.getProperty("java.class.path"));
    }

    static ApiList of(List<Path> files, List<Path> dependencies, String classPath) throws IOException {
        var sources = new ArrayList<>(files);
        sources.addAll(dependencies);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var fileManager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var units = fileManager.getJavaFileObjectsFromPaths(sources);
            var task = (JavacTask)
                    compiler.getTask(null, fileManager, null, List.of("-proc:none", "-cp", classPath), null, units);
            Iterable<? extends CompilationUnitTree> parsed = task.parse();
            var api = new JavaApi(task.getElements());
            for (CompilationUnitTree unit : parsed) {
                Path file = Path.of(unit.getSourceFile().getName());
                if (files.contains(file)) {
                    api.addTypes(unit, file);
                }
            }
            return api.list();
        }
    }

    private void addTypes(CompilationUnitTree unit, Path file) {
        String prefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
        for (Tree declaration : unit.getTypeDecls()) {
            if (declaration instanceof ClassTree type) {
                String heading = file.toString().replace('\\', '/') + " " + type.getSimpleName();
                addWithNestedTypes(elements.getTypeElement(prefix + type.getSimpleName()), heading);
            }
        }
    }

    private void addWithNestedTypes(TypeElement type, String heading) {
        if (Signatures.isVisible(type, elements)) {
            headings.put(type, heading);
            for (TypeElement nested : ElementFilter.typesIn(type.getEnclosedElements())) {
                addWithNestedTypes(nested, heading + "." + nested.getSimpleName());
            }
        }
    }

    private ApiList list() {
        var signatures = new Signatures(elements, headings.keySet());
        var list = new ApiList();
        headings.forEach((type, heading) -> list.add(heading, signatures.of(type)));
        return list;
    }
}
