package broker.api;

/** One record of a partition. The key is null if the producer gave none. */
public record LogRecord(String key, String value) {}
