// The state that all parts of the page share: the filter and the selected event.

/** Dispatches a "filter" event when the shown events change, and a "select" event when the selection does. */
class Explorer extends EventTarget {
  constructor(run) {
    super();
    this.run = run;
    this.filter = NO_FILTER;
    this.shown = filterEvents(run, NO_FILTER);
    this.selected = NONE;
    this.past = null;
  }

  on(name, listener) {
    this.addEventListener(name, listener);
  }

  /** Changes some parts of the filter. */
  setFilter(parts) {
    this.filter = { ...this.filter, ...parts };
    this.shown = filterEvents(this.run, this.filter);
    this.dispatchEvent(new Event("filter"));
  }

  /** Returns how many shown events come before this one. */
  rank(index) {
    return firstIndex(this.shown.length, rank => this.shown[rank] >= index);
  }

  isShown(index) {
    return this.shown[this.rank(index)] === index;
  }

  /** Selects an event. If the filter hides it, the filter is cleared. */
  select(index) {
    if (!this.isShown(index)) {
      this.setFilter(NO_FILTER);
    }
    this.selected = index;
    this.past = new CausalPast(this.run, index);
    this.dispatchEvent(new Event("select"));
  }

  /** Selects an event from another part of the page, and scrolls to the diagram. */
  jumpTo(index) {
    this.select(index);
    byId("diagram").focus({ preventScroll: true });
    byId("explorer").scrollIntoView();
  }

  /** Moves the selection by a number of shown events, stopping at either end. */
  step(distance) {
    if (this.shown.length > 0) {
      this.select(stepThrough(this.shown, this.selected, distance));
    }
  }

  selectNextCulprit() {
    const { culprits } = this.run;
    if (culprits.length > 0) {
      this.select(culprits.find(culprit => culprit > this.selected) ?? culprits[0]);
    }
  }
}

/** Returns the event at a distance from `current` in a sorted list, which need not contain `current`. */
function stepThrough(events, current, distance) {
  const next = firstIndex(events.length, rank => events[rank] >= current);
  const start = distance > 0 && events[next] !== current ? next - 1 : next;
  return events[clamp(start + distance, 0, events.length - 1)];
}
