// Finds the messages that are on their way at a player's cursor.

const BEATS_SHOWN_AFTER_DROP = 1.5;
const HALFWAY = 0.5;

/**
 * One copy of a message.
 * @typedef {object} Flight
 * @property {number} id the message
 * @property {number} progress from 0 at the sender to 1 at the receiver
 * @property {boolean} isDropped whether it has just been dropped
 */

/**
 * @param {Run} run
 * @param {Player} player
 */
function flightsAt(run, { index, beat, beats }) {
  /** @type {Flight[]} */
  const flights = [];
  for (let id = 0; id < run.messages.length && run.messages[id].sent <= index; id++) {
    const { sent, ends } = run.messages[id];
    const age = beat - beats[sent];
    if (ends.length === 0 && (age < 1 || canStillArrive(run, run.messages[id], index))) {
      flights.push({ id, progress: Math.min(HALFWAY, age), isDropped: false });
    }
    for (const end of ends) {
      if (end > index) {
        const progress = age / (beats[end] - beats[sent]);
        const waitsHalfway = run.messages[id].fault !== NONE; // It is delayed, or about to be dropped.
        flights.push({ id, progress: waitsHalfway ? Math.min(HALFWAY, age) : progress, isDropped: false });
      } else if (beat - beats[end] < BEATS_SHOWN_AFTER_DROP && run.events[end].kind === "DROP") {
        flights.push({ id, progress: HALFWAY, isDropped: true });
      }
    }
  }
  return flights;
}

/**
 * No event marks the end of a message whose client has closed, or whose receiver crashed while it was paused.
 * @param {Run} run
 * @param {RunMessage} message
 * @param {number} moment
 */
function canStillArrive(run, { to, sent }, moment) {
  return run.endpoints[to].role !== "client" && !run.faults.some(fault =>
    fault.erasesState && fault.began > sent && fault.began <= moment && fault.nodes.includes(run.name(to)));
}
