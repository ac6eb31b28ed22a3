package broker.api;

import java.nio.ByteBuffer;

/**
 * Whole batches in Kafka's format. The first holds the requested offset, but may begin before it.
 *
 * @param startOffset the oldest offset that retention has kept
 * @param endOffset the offset that the next appended record will get
 */
public record FetchResult(ByteBuffer batches, long startOffset, long endOffset) {}
