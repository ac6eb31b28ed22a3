package bench.report;

/** What came of one stage or file. */
public sealed interface Result permits CheckSummary, SearchResult {
    String verdict();
}
