package bench.steps;

import java.util.Optional;
import java.util.Set;

/**
 * An entry as a node stores it.
 *
 * @param previous the entry before it in that node's log
 * @param command its session and sequence number, or empty for a no-op
 * @param members the new members, if the entry is a configuration
 */
record Entry(Position position, Position previous, String command, Optional<Set<String>> members) {}
