package bench.steps;

import bench.source.Starter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a node could recover from its write-ahead log. Only the start of each record is read, which is far cheaper. */
final class SavedState implements Log {

    private static final int MAX_READ_CHARACTERS = 200;
    private static final Pattern ANY_RECORD = Pattern.compile("\\w+ (\\w+) \\{");

    private final List<Long> terms = new ArrayList<>();
    private Position base = Position.START;
    private long term;
    private String vote = "null";
    private Optional<String> otherRecord = Optional.empty();

    /** Reads the next bytes of the file. An incomplete line is a torn write, which recovery removes. */
    void read(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            readLine(text.substring(start, Math.min(end, start + MAX_READ_CHARACTERS)));
            start = end + 1;
        }
    }

    private void readLine(String line) {
        Matcher record = Starter.SAVED_ENTRY.matcher(line);
        if (record.lookingAt()) {
            put(positionIn(record));
        } else if (record.usePattern(Starter.SAVED_VOTE).lookingAt()) {
            term = Long.parseLong(record.group(1));
            vote = String.valueOf(record.group(2));
        } else if (record.usePattern(Starter.SAVED_SNAPSHOT).lookingAt()) {
            startAfter(positionIn(record));
        } else if (!line.startsWith(Starter.FILE_HEADER) && otherRecord.isEmpty()) {
            boolean hasType = record.usePattern(ANY_RECORD).lookingAt();
            otherRecord = Optional.of(hasType ? Starter.classNameOf(record.group(1)) : "text");
        }
    }

    private static Position positionIn(Matcher record) {
        return new Position(Long.parseLong(record.group(1)), Long.parseLong(record.group(2)));
    }

    /** An entry after a gap cannot be recovered. */
    private void put(Position entry) {
        long offset = entry.index() - base.index() - 1;
        if (offset >= 0 && offset <= terms.size()) {
            terms.subList((int) offset, terms.size()).clear();
            terms.add(entry.term());
        }
    }

    private void startAfter(Position snapshot) {
        if (snapshot.index() > base.index()) {
            int discarded = has(snapshot) ? (int) (snapshot.index() - base.index()) : terms.size();
            terms.subList(0, discarded).clear();
            base = snapshot;
        }
    }

    Ballot ballot() {
        return new Ballot(term, vote);
    }

    /** Names the first record that the judge could not read. */
    Optional<String> otherRecord() {
        return otherRecord;
    }

    @Override
    public Position base() {
        return base;
    }

    @Override
    public int size() {
        return terms.size();
    }

    @Override
    public long termAtOffset(int offset) {
        return terms.get(offset);
    }
}
