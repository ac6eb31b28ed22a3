package bench.explain.why;

import bench.explain.graph.EventGraph;
import bench.slice.Location;
import bench.slice.Step;
import bench.slice.Step.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What lay behind a read of state that copied no write: the size of a collection, say, or a field that was never set. */
record StateNote(String text, List<Step> changes) {
    static Optional<StateNote> of(Step read, StepWords words) {
        // Given code changes state without a record, so no note on its history would be reliable.
        if (words.graph().recording().orElseThrow().omitsGivenCode()
                || words.graph().recording().orElseThrow().isPartial()
                || !read.touchesState()
                || read.isChange()
                || read.is(Kind.PART)
                || read.scalar().isEmpty()) {
            return Optional.empty();
        }
        Location location = read.location().orElseThrow();
        boolean wasNeverSet = location.owner().accesses().stream()
                .takeWhile(access -> access.id() < read.id())
                .noneMatch(access ->
                        access.isChange() && location.overlaps(access.location().orElseThrow()));
        if (wasNeverSet) {
            return location.key() == null ? Optional.empty() : Optional.of(unset(read, words));
        }
        List<Step> elements = location.owner().partsAt(read.id());
        // A test for one element depends on the addition of that element.
        Optional<String> sought = read.operands()
                .getLast()
                .scalar()
                .filter(_ -> Set.of("contains", "add").contains(read.method()));
        return Stream.concat(
                        elements.stream()
                                .filter(each ->
                                        isAddedScalar(each) && each.scalar().equals(sought)),
                        read.inputs().stream().filter(Step::isChange))
                .findFirst()
                .map(change -> new StateNote(
                        (change.task() == read.task() ? "that task had just " : words.actor(change) + " had ")
                                + words.action(change),
                        List.of(change)));
    }

    private static boolean isAddedScalar(Step element) {
        return element.isChange()
                && element.scalar().isPresent()
                && element.location().orElseThrow().key() == null;
    }

    private static StateNote unset(Step read, StepWords words) {
        String text = "nothing had set " + StepWords.target(read);
        EventGraph graph = words.graph();
        if (graph.crash(read.node(), 0, read.event()).isEmpty()) {
            return new StateNote(text, List.of());
        }
        String name = read.location().orElseThrow().name();
        return graph.recording().orElseThrow().steps().subList(0, read.id()).reversed().stream()
                .filter(step -> step.is(Kind.WRITE)
                        && step.touchesState()
                        && step.node().equals(read.node()))
                .filter(write -> write.location().orElseThrow().name().equals(name))
                .findFirst()
                .filter(write ->
                        graph.crash(read.node(), write.event(), read.event()).isPresent())
                .map(write -> new StateNote(
                        text + " since the restart. Before the crash it was " + StepWords.value(write) + ", set"
                                + words.at(write),
                        List.of(write)))
                .orElse(new StateNote(text, List.of()));
    }
}
