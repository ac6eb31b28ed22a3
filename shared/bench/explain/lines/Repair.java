package bench.explain.lines;

import bench.trace.Place;

/**
 * A small change to the source with which the failing run and several others pass without a warning. It shows where to
 * look, and need not be the right fix.
 *
 * @param change in source terms, such as {@code nodes() in place of peers()}
 * @param otherSeeds how many shorter runs with other seeds passed
 */
public record Repair(Place place, String change, int otherSeeds) {
    /** @param mainFile the name of the node's own file, whose lines need no file name */
    public String sentence(String mainFile) {
        String line = "line " + place.line() + (place.file().equals(mainFile) ? "" : " of " + place.file());
        return "With " + change + " on " + line + ", the failing run and " + otherSeeds + " shorter ones pass.";
    }
}
