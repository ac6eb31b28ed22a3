// The diagram's horizontal layout: where each event is, and which part of the run is in view.

const TICK_SPACING = 110;

/**
 * Spaces events by their "time", or evenly in their "order". A shrunk run needs the second, because its few events are
 * microseconds apart and then seconds apart. A position is a time or a rank, and an x is a pixel.
 */
class Axis {
  constructor(run, shown, scale) {
    this.run = run;
    this.shown = shown;
    this.scale = scale;
    this.positions = new Float64Array(run.events.length);
    let rank = 0;
    for (let index = 0; index < run.events.length; index++) {
      const isShown = shown[rank] === index;
      this.positions[index] = scale === "time" ? run.time(index) : rank - (isShown ? 0 : 0.5);
      rank += isShown ? 1 : 0;
    }
    const first = this.positions[0] ?? 0;
    const last = this.positions.at(-1) ?? 0;
    this.minSpan = scale === "time" ? 20 : 4;
    const margin = Math.max((last - first) * 0.02, this.minSpan / 4);
    this.min = first - margin;
    this.max = last + margin;
    this.left = 0;
    this.right = 1;
    this.fit();
  }

  get span() {
    return this.to - this.from;
  }

  get width() {
    return this.right - this.left;
  }

  x(position) {
    return this.left + (position - this.from) / this.span * this.width;
  }

  xOf(index) {
    return this.x(this.positions[index]);
  }

  positionAt(x) {
    return this.from + (x - this.left) / this.width * this.span;
  }

  fit() {
    this.from = this.min;
    this.to = this.max;
  }

  /** Moves the view, keeping it within the run. */
  show(from, span) {
    const allowed = Math.min(Math.max(span, this.minSpan), this.max - this.min);
    this.from = clamp(from, this.min, this.max - allowed);
    this.to = this.from + allowed;
  }

  centreOn(position, span = this.span) {
    this.show(position - span / 2, span);
  }

  /** Magnifies by a factor, keeping a position where it is on the screen. */
  zoom(factor, position) {
    const span = Math.max(this.span / factor, this.minSpan);
    this.show(position - (position - this.from) * span / this.span, span);
  }

  /** Whether a position is in view, and not at its very edge. */
  contains(position) {
    const margin = this.span * 0.01;
    return position >= this.from + margin && position <= this.to - margin;
  }

  /** Returns the ranks of the first shown event in view and of the first one after the view. */
  ranksInView() {
    const rankAt = position => firstIndex(this.shown.length, rank => this.positions[this.shown[rank]] >= position);
    return [rankAt(this.from), rankAt(this.to)];
  }

  /** Returns {x, label} for each tick. */
  ticks() {
    const step = roundStep(Math.max(1, this.span * TICK_SPACING / this.width));
    const ticks = [];
    for (let position = Math.ceil(this.from / step) * step; position <= this.to; position += step) {
      if (this.scale === "time") {
        ticks.push({ x: this.x(position), label: formatTime(position, step) });
      } else if (position >= 0 && position < this.shown.length) {
        ticks.push({ x: this.x(position), label: formatTime(this.run.time(this.shown[position])) });
      }
    }
    return ticks;
  }
}
