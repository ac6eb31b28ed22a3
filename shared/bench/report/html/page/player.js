// A cursor that moves through a run at a pace that a person can follow.
//
// A message may take 0.1 ms and a timeout ten seconds, so no constant speed shows both. The player measures a run in
// beats instead: a message between servers takes at least one, and a silence takes at most one.

const MILLIS_PER_BEAT = 800;
const MICROS_PER_BEAT = 250000;
const MIN_BEATS_OF_SHORT_TRIP = 0.5;
const MAX_FRAME_MILLIS = 100;

/**
 * The part of a run to show, in microseconds.
 * @typedef {{from?: number, until?: number}} TimeRange
 */

/**
 * Returns the beat of each event. It depends only on earlier events, so it stays the same when a run grows.
 * @param {Run} run
 */
function beatsOf(run) {
  const beats = new Float64Array(run.events.length);
  for (let index = 1; index < beats.length; index++) {
    const { kind, time, subject } = run.events[index];
    beats[index] = beats[index - 1] + beatsOfSilence(time - run.time(index - 1));
    if (kind === "RECEIVE" || kind === "DROP") {
      const message = run.messages[subject];
      const isShort = kind === "DROP" || run.involvesClient(message);
      beats[index] = Math.max(beats[index], beats[message.sent] + (isShort ? MIN_BEATS_OF_SHORT_TRIP : 1));
    }
  }
  return beats;
}

/** @param {number} micros */
function beatsOfSilence(micros) {
  return clamp(micros / MICROS_PER_BEAT, 0, 1);
}

/** Dispatches a "move" event when the cursor moves, and when it starts or stops. */
class Player extends EventTarget {
  /** The last event that has happened. */
  index = 0;
  time = 0;
  beat = 0;
  speed = 1;
  isPlaying = false;
  /** Whether the run may still grow. Then the player waits at its end instead of stopping. */
  isLive = false;
  from = 0;
  until = 0;
  /** The beat of each event, and then of the run's end. */
  beats = new Float64Array(2);
  #times = new Float64Array(2);
  #stopTime = Infinity;
  #frame = 0;

  /**
   * Changes the run, and keeps the cursor's time if it can.
   * @param {Run} run
   * @param {TimeRange} range
   */
  load(run, { from, until }) {
    const last = run.events.length - 1;
    this.from = from ?? run.time(0);
    this.until = until ?? run.time(last);
    this.#times = new Float64Array(last + 2);
    run.events.forEach((event, index) => {
      this.#times[index] = event.time;
    });
    this.#times[last + 1] = Math.max(this.until, run.time(last));
    this.beats = new Float64Array(last + 2);
    this.beats.set(beatsOf(run));
    this.beats[last + 1] = this.beats[last] + beatsOfSilence(this.until - run.time(last));
    this.seekTime(this.time);
  }

  /** @param {number} index */
  seekEvent(index) {
    this.#moveTo(index, this.#times[index], this.beats[index]);
  }

  /**
   * Moves to a time, after all events of that instant.
   * @param {number} micros
   */
  seekTime(micros) {
    const time = clamp(micros, this.from, this.until);
    this.#moveTo(lastEventUpTo(this.#times, time), time, this.beatAt(time));
  }

  /** @param {number} beat */
  seekBeat(beat) {
    this.#moveTo(lastEventUpTo(this.beats, beat), interpolate(this.beats, this.#times, beat), beat);
  }

  /** @param {number} time */
  beatAt(time) {
    return interpolate(this.#times, this.beats, time);
  }

  /** Returns the next time at which something happens, or else the run's end. */
  get nextTime() {
    return this.#times[lastEventUpTo(this.#times, this.time) + 1];
  }

  stepForward() {
    this.pause();
    this.seekTime(this.nextTime);
  }

  stepBack() {
    this.pause();
    const firstOfNow = firstIndex(this.#times.length, index => this.#times[index] >= this.time);
    this.seekTime(this.#times[Math.max(0, firstOfNow - 1)]);
  }

  /** Plays up to a time, or to the end. At the end of a finished run, it starts again. */
  play(stopTime = Infinity) {
    if (stopTime === Infinity && this.time >= this.until && !this.isLive) {
      this.seekTime(this.from);
    }
    this.#stopTime = stopTime;
    this.isPlaying = true;
    this.#requestFrame(performance.now());
    this.dispatchEvent(new Event("move"));
  }

  pause() {
    cancelAnimationFrame(this.#frame);
    if (this.isPlaying) {
      this.isPlaying = false;
      this.dispatchEvent(new Event("move"));
    }
  }

  /** @param {number} previous the time of the previous frame */
  #requestFrame(previous) {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(now => {
      this.#requestFrame(now);
      this.#advance(this.speed * clamp(now - previous, 0, MAX_FRAME_MILLIS) / MILLIS_PER_BEAT);
    });
  }

  /** @param {number} beats */
  #advance(beats) {
    const end = Math.min(this.#stopTime, this.until);
    if (this.beat + beats < this.beatAt(end)) {
      this.seekBeat(this.beat + beats);
      return;
    }
    if (this.beat !== this.beatAt(end) || this.time !== end) {
      this.seekTime(end);
    }
    if (!this.isLive || end === this.#stopTime) {
      this.pause();
    }
  }

  /**
   * @param {number} index
   * @param {number} time
   * @param {number} beat
   */
  #moveTo(index, time, beat) {
    this.index = index;
    this.time = time;
    this.beat = beat;
    this.dispatchEvent(new Event("move"));
  }
}

/**
 * @param {Float64Array} scale has a value for each event, and then one for the run's end
 * @param {number} value
 */
function lastEventUpTo(scale, value) {
  return Math.max(0, firstIndex(scale.length - 1, index => scale[index] > value) - 1);
}

/**
 * Converts a value from one scale to another.
 * @param {Float64Array} source
 * @param {Float64Array} target
 * @param {number} value
 */
function interpolate(source, target, value) {
  const index = lastEventUpTo(source, value);
  const width = source[index + 1] - source[index];
  const fraction = width > 0 ? clamp((value - source[index]) / width, 0, 1) : 0;
  return target[index] + fraction * (target[index + 1] - target[index]);
}
