package workshop.grading;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Opens zip files within limits, and keeps them open until it is closed. An entry's name never becomes a path here. */
final class Archives implements Closeable {
    private static final int MAX_ENTRIES_PER_DOWNLOAD = 200_000;
    private static final int MAX_ENTRIES = 10_000;
    private static final long MAX_BYTES = 100 << 20;
    private static final int MAX_NESTING = 3;

    /** What operating systems and tools add. */
    static final Pattern CLUTTER = Pattern.compile("(^|/)(__MACOSX(/|$)|\\._|\\.DS_Store$|\\.git/|Thumbs\\.db$)");

    private static final Pattern ESCAPES = Pattern.compile("^/|^[A-Za-z]:|(^|/)\\.\\.(/|$)");

    private final Path scratch;
    private final List<ZipFile> opened = new ArrayList<>();
    private final List<Path> extracted = new ArrayList<>();
    private final List<String> damage = new ArrayList<>();
    private long entries;
    private long bytes;

    Archives(Path scratch) {
        this.scratch = scratch;
    }

    /** Lists the files and folders in a zip, without those of zips inside it. */
    List<Entry> list(Path file) throws IOException {
        ZipFile zip = open(file);
        opened.add(zip);
        if (zip.size() > MAX_ENTRIES_PER_DOWNLOAD) {
            throw new ZipException("it has more than 200,000 entries");
        }
        var files = new ArrayList<Entry>();
        for (ZipEntry entry : zip.stream().toList()) {
            String path = entry.getName().replace('\\', '/').replaceFirst("^\\./", "");
            files.add(new Entry(withoutClutter(path), entry.getSize(), Optional.empty(), () -> verified(zip, entry)));
        }
        return files;
    }

    /** Reduces the path of clutter to its folder, which may be all that a learner has handed in. */
    static String withoutClutter(String path) {
        Matcher clutter = CLUTTER.matcher(path);
        return clutter.find() ? path.substring(0, clutter.end(1)) : path;
    }

    /** Says which zips {@link #expand} has left out, and why. */
    List<String> damage() {
        return List.copyOf(damage);
    }

    /** Windows writes names in its old code page. */
    private static ZipFile open(Path file) throws IOException {
        try {
            return new ZipFile(file.toFile());
        } catch (ZipException _) {
            return new ZipFile(file.toFile(), Charset.forName("IBM437"));
        }
    }

    /** {@link ZipFile} checks neither the declared size nor the checksum. */
    private static InputStream verified(ZipFile zip, ZipEntry entry) throws IOException {
        return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
            private long total;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                total += Math.max(count, 0);
                if (total > entry.getSize() || (count < 0 && getChecksum().getValue() != entry.getCrc())) {
                    throw new ZipException("the archive is damaged at " + entry.getName());
                }
                return count;
            }
        };
    }

    /** Returns one learner's files, with each zip replaced by a folder of that name. The limits cover all of them. */
    List<Entry> expand(List<Entry> files) throws IOException {
        return expand(admitted(files), "", 0);
    }

    private List<Entry> expand(List<Entry> files, String folder, int nesting) throws IOException {
        var expanded = new ArrayList<Entry>();
        for (Entry file : files) {
            Entry placed = file.at(folder + file.path());
            if (!file.hasExtension(".zip")) {
                expanded.add(placed);
            } else if (nesting < MAX_NESTING) {
                expanded.addAll(expand(intactFiles(placed), placed.path() + "/", nesting + 1));
            } else {
                throw new ZipException("it has zip files more than " + MAX_NESTING + " deep");
            }
        }
        return expanded;
    }

    private List<Entry> admitted(List<Entry> listed) throws IOException {
        List<Entry> files = listed.stream().filter(Entry::isFile).toList();
        for (Entry file : files) {
            admit(file);
        }
        return files;
    }

    /** Returns no files for a damaged zip. An exceeded limit is no damage: it refuses the whole submission. */
    private List<Entry> intactFiles(Entry zip) throws IOException {
        try {
            List<Entry> files = admitted(listNested(zip));
            for (Entry file : files) {
                if (file.hasExtension(".java")) {
                    try (InputStream in = file.content().open()) {
                        in.transferTo(OutputStream.nullOutputStream());
                    }
                }
            }
            return files;
        } catch (ZipException | EOFException e) {
            damage.add(zip.path() + " cannot be unpacked (" + e.getMessage() + ")");
            return List.of();
        }
    }

    private void admit(Entry file) throws IOException {
        if (ESCAPES.matcher(file.path()).find()) {
            throw new IOException("the path " + file.path() + " leaves its folder");
        }
        entries++;
        bytes += Math.clamp(file.size(), 0, MAX_BYTES + 1);
        if (entries > MAX_ENTRIES) {
            throw new IOException("it has more than 10,000 files");
        }
        if (bytes > MAX_BYTES) {
            throw new IOException("it unpacks to more than 100 MB");
        }
    }

    private List<Entry> listNested(Entry zip) throws IOException {
        try (InputStream in = zip.content().open()) {
            if (zip.onDisk().isPresent()) {
                return list(zip.onDisk().get());
            }
            Path copy = Files.createTempFile(scratch, "nested", ".zip");
            extracted.add(copy);
            Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
            return list(copy);
        }
    }

    @Override
    public void close() throws IOException {
        for (ZipFile zip : opened) {
            zip.close();
        }
        for (Path file : extracted) {
            Files.deleteIfExists(file);
        }
    }
}
