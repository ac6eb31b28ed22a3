package bench.explain.flow;

import tools.jackson.databind.JsonNode;

/**
 * A change of a cell.
 *
 * @param time the event at which the change took effect
 * @param event the event in which a node caused it: the change of a field, or the request to the store
 * @param node the node that caused it
 * @param before a missing node if the cell did not exist; {@code after} likewise
 */
record Write(int time, int event, String node, Cell cell, JsonNode before, JsonNode after) {}
