// Computes Lamport's happens-before relation.

/**
 * The events that could have influenced an event: earlier events at the same endpoint, the sending of every message
 * received there, and so on. At each endpoint they are a prefix of its events, so the last one describes them all.
 */
class CausalPast {
  constructor(run, index) {
    this.run = run;
    this.origin = run.events[index].kind === "DROP" ? run.messageOf(index).sent : index;
    /** By endpoint: the last event that is the origin or happens before it. */
    this.frontier = new Int32Array(run.endpoints.length).fill(NONE);
    /** The number of events that happen before the origin. */
    this.size = 0;
    if (run.events[this.origin].endpoint !== NONE) {
      this.frontier[run.events[this.origin].endpoint] = this.origin;
      this.#sweepBackwards();
    }
  }

  /** A message is sent before it is received, so one pass from the origin to the start finds everything. */
  #sweepBackwards() {
    for (let index = this.origin; index >= 0; index--) {
      if (!this.includes(index)) {
        continue;
      }
      const { kind, subject } = this.run.events[index];
      if (kind === "RECEIVE") {
        const { from, sent } = this.run.messages[subject];
        this.frontier[from] = Math.max(this.frontier[from], sent);
      }
      if (index !== this.origin) {
        this.size++;
      }
    }
  }

  /** A drop influences nothing, because the receiver never notices it. */
  includes(index) {
    const { kind, endpoint } = this.run.events[index];
    return endpoint !== NONE && kind !== "DROP" && index <= this.frontier[endpoint];
  }
}
