package junit.testnode;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Folders;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A test and its nodes as class files in a temporary folder, which is deleted when this is closed or the JVM ends. */
final class CompiledTest implements AutoCloseable {
    private final Path folder;
    private final URLClassLoader loader;
    private final List<String> testClassNames = new ArrayList<>();

    private CompiledTest() throws IOException {
        folder = Files.createTempDirectory("test-node-");
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, CompiledTest.class.getClassLoader());
        loader.setDefaultAssertionStatus(true);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::delete));
    }

    /** @param sources the test's first */
    static CompiledTest of(List<NodeSource> sources) throws IOException, SourceProblem {
        Map<String, byte[]> classes = Compilation.of(sources, System.getProperty("java.class.path"));
        var test = new CompiledTest();
        for (Map.Entry<String, byte[]> type : classes.entrySet()) {
            test.write(type.getKey(), type.getValue(), sources);
        }
        return test;
    }

    /** The source goes beside the class file, where the judge finds it to quote a node's lines. */
    private void write(String className, byte[] bytes, List<NodeSource> sources) throws IOException {
        Path classFile = folder.resolve(className.replace('.', '/') + ".class");
        Files.createDirectories(classFile.getParent());
        Files.write(classFile, bytes);
        String sourceName = ClassFile.of()
                .parse(bytes)
                .findAttribute(Attributes.sourceFile())
                .orElseThrow()
                .sourceFile()
                .stringValue();
        for (NodeSource source : sources) {
            if (source.file().endsWith(sourceName)) {
                Files.writeString(classFile.resolveSibling(sourceName), source.text());
            }
        }
        if (sources.getFirst().file().endsWith(sourceName) && !className.contains("$")) {
            testClassNames.add(className);
        }
    }

    ClassLoader loader() {
        return loader;
    }

    /** Returns the top-level classes of the test's own file. */
    List<String> testClassNames() {
        return List.copyOf(testClassNames);
    }

    @Override
    public void close() throws IOException {
        loader.close();
        delete();
    }

    private synchronized void delete() {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            // It is gone already, or the system will clear it with its other temporary files.
        }
    }
}
