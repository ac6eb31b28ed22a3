package broker.api;

/** Identifies one append of one producer, so that a retry is safe. Sequence numbers must increase, and may skip. */
public record ProducerSequence(String producerId, long sequence) {}
