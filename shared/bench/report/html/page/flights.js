// Finds the messages that are on their way at a player's cursor.

const BEATS_SHOWN_AFTER_DROP = 1.5;
const PROGRESS_OF_DROPPED = 0.5;
const PROGRESS_OF_WAITING = 0.75;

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
      flights.push({ id, progress: Math.min(PROGRESS_OF_WAITING, age), isDropped: false });
    }
    for (const end of ends) {
      if (end > index) {
        const distance = run.events[end].kind === "DROP" ? PROGRESS_OF_DROPPED : 1;
        flights.push({ id, progress: distance * age / (beats[end] - beats[sent]), isDropped: false });
      } else if (beat - beats[end] < BEATS_SHOWN_AFTER_DROP && run.events[end].kind === "DROP") {
        flights.push({ id, progress: PROGRESS_OF_DROPPED, isDropped: true });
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
