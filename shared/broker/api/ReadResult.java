package broker.api;

import java.util.List;

/**
 * Consecutive records, the first of them at the requested offset.
 *
 * @param startOffset the oldest offset that retention has kept
 * @param endOffset the offset that the next appended record will get
 */
public record ReadResult(List<LogRecord> records, long startOffset, long endOffset) {}
