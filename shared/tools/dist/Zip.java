package tools.dist;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Writes a zip file with one top folder. Each entry has a complete Unix mode, which the JDK's classes cannot write. */
final class Zip implements Closeable {
    private static final int PLAIN = UnixStat.FILE_FLAG | 0644;
    private static final int EXECUTABLE = UnixStat.FILE_FLAG | 0755;

    private final ZipArchiveOutputStream out;
    private final String topFolder;

    Zip(Path file, String topFolder) throws IOException {
        this.out = new ZipArchiveOutputStream(file);
        this.topFolder = topFolder;
    }

    void add(String name, byte[] content) throws IOException {
        add(name, content, PLAIN);
    }

    void add(String name, String text) throws IOException {
        add(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private void add(String name, byte[] content, int mode) throws IOException {
        var entry = new ZipArchiveEntry(topFolder + "/" + name);
        entry.setUnixMode(mode);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    void addExecutable(String name, byte[] content) throws IOException {
        add(name, content, EXECUTABLE);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
