package sim.event;

import java.util.List;

/**
 * A task read a field for the first time since it started or resumed.
 *
 * @param event the index of the next event in the trace
 * @param frames the line that read it, followed by its callers
 */
public record FieldRead(int event, String field, List<Place> frames) {}
