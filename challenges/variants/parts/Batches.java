import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import node.Parallel;

/** Reads the pages of stage 5b's logs. While it keeps finding messages, it reads several slots in each round trip. */
final class Batches {
    // The limits of a page, as in 5b.
    static final int PAGE_SIZE = 50;
    private static final Duration MAX_PAGE_TIME = Duration.ofSeconds(3);

    /** A larger batch saves more round trips, and wastes more reads at the end of a log. */
    private static final int BATCH_SIZE = 5;

    private final LogNode node;

    Batches(LogNode node) {
        this.node = node;
    }

    // tag::page[]
    List<LogNode.Entry> page(LogNode.Slot first) {
        var deadline = node.now().plus(MAX_PAGE_TIME);
        var page = new ArrayList<LogNode.Entry>();
        while (page.size() < PAGE_SIZE && node.now().isBefore(deadline)) {
            int count = page.size() < BATCH_SIZE ? 1 : BATCH_SIZE;
            for (var claim : readAtOnce(first.plus(page.size()), count)) {
                if (claim.isEmpty()) {
                    return page;
                }
                page.add(new LogNode.Entry(
                        first.offset() + page.size(), claim.get().msg()));
            }
        }
        return page;
    }
    // end::page[]

    private List<Optional<LogNode.Claim>> readAtOnce(LogNode.Slot first, int count) {
        var batch = LongStream.range(0, count).mapToObj(first::plus).toList();
        return Parallel.map(node, batch, node::read);
    }
}
