package site;

import java.util.List;
import java.util.stream.Stream;
import text.MarkupTable;

/** What happened in runs that were made for it, as a picture and as a table. */
public interface RunPicture {
    String svg();

    /** The same in AsciiDoc, for who cannot see it. */
    String table();

    static String table(List<String> heads, Stream<? extends List<?>> rows) {
        List<List<String>> cells =
                rows.map(row -> row.stream().map(String::valueOf).toList()).toList();
        return new MarkupTable(heads, cells).asciiDoc("cols=\"" + heads.size() + "*>\"");
    }
}
