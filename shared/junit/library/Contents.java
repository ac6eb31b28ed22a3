package junit.library;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import node.Node;

/**
 * What the jars of an artifact hold, by entry name.
 *
 * @param binaries the class files, and resources such as the report's page
 */
public record Contents(SortedMap<String, byte[]> binaries, SortedMap<String, byte[]> sources) {
    /** Gathers the files in some folders of {@code shared}, and the classes that this JVM has of them. */
    public static Contents of(Path shared, List<String> folders) throws IOException {
        var contents = new Contents(new TreeMap<>(), new TreeMap<>());
        readAll(shared, folders).forEach((name, bytes) -> {
            Map<String, byte[]> jar = name.endsWith(".java") ? contents.sources : contents.binaries;
            jar.put(name, bytes);
        });
        classPathEntryOf(Node.class, folders).forEach((name, bytes) -> {
            if (name.endsWith(".class") && contents.sources.containsKey(sourceOf(name, bytes))) {
                contents.binaries.put(name, bytes);
            }
        });
        return contents;
    }

    private static Map<String, byte[]> classPathEntryOf(Class<?> type, List<String> folders) throws IOException {
        String url = type.getProtectionDomain().getCodeSource().getLocation().toString();
        Path entry = Path.of(URI.create(url));
        if (Files.isDirectory(entry)) {
            return readAll(entry, folders);
        }
        try (FileSystem jar = FileSystems.newFileSystem(entry)) {
            return readAll(jar.getPath("/"), folders);
        }
    }

    private static String sourceOf(String entryName, byte[] classFile) {
        String file = ClassFile.of()
                .parse(classFile)
                .findAttribute(Attributes.sourceFile())
                .orElseThrow()
                .sourceFile()
                .stringValue();
        return entryName.substring(0, entryName.lastIndexOf('/') + 1) + file;
    }

    /** Skips hidden files, such as an editor's swap files. */
    private static Map<String, byte[]> readAll(Path root, List<String> folders) throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (String folder : folders) {
            if (Files.notExists(root.resolve(folder))) {
                continue;
            }
            try (Stream<Path> paths = Files.walk(root.resolve(folder))) {
                for (Path path : paths.filter(Files::isRegularFile).toList()) {
                    if (!path.getFileName().toString().startsWith(".")) {
                        files.put(root.relativize(path).toString().replace('\\', '/'), Files.readAllBytes(path));
                    }
                }
            }
        }
        return files;
    }
}
