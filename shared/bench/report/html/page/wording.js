// Describes events in one line.

const SUMMARY_LENGTH = 160;
const STOPPED_BY_SIMULATOR = "throws sim.runtime.NodeEnded: ";
const PROTOCOL_FIELDS = new Set(['"type"', '"msg_id"', '"in_reply_to"']);

/**
 * Returns the names and values of a message's fields, without those that every message has.
 * @param {string} body
 */
function payloadOf(body) {
  return jsonFields(body)
    .filter(([name]) => !PROTOCOL_FIELDS.has(name))
    .map(([name, value]) => ({ name: unquote(name), value }));
}

/**
 * Returns "cas key=0 from=3 to=4", or "broadcast 702" for a message with one field.
 * @param {Run} run
 * @param {RunMessage} message
 */
function describeMessage(run, message, { withNames = true } = {}) {
  const fields = payloadOf(abbreviate(run.texts[message.body], 2 * SUMMARY_LENGTH));
  const words = fields.map(({ name, value }) => withNames && fields.length > 1 ? `${name}=${value}` : value);
  return abbreviate([run.texts[message.type], ...words].join(" "), SUMMARY_LENGTH);
}

/**
 * @param {Run} run
 * @param {Operation} operation
 */
function describeOutcome(run, operation) {
  if (operation.result === NONE) {
    return "no result before the run ended";
  }
  const verdict = { ok: "ok", fail: "failed", info: "outcome unknown" }[operation.outcome];
  return `${verdict}: ${run.texts[operation.result]}`;
}

/**
 * @param {Run} run
 * @param {Change} change
 */
function describeChange(run, change) {
  const field = run.texts[change.field];
  if (!change.edit) {
    return change.value === NONE ? `clears ${field}` : `sets ${field} to ${run.texts[change.value]}`;
  }
  const added = change.edit.added.slice(0, SUMMARY_LENGTH).map(([, text]) => run.texts[text]).join(", ");
  const removed = counted(change.edit.removed.length, "element");
  if (change.edit.added.length === 0) {
    return change.edit.removed.length === 0 ? `sets ${field} to []` : `removes ${removed} from ${field}`;
  }
  return `adds ${added} to ${field}` + (change.edit.removed.length === 0 ? "" : `, and removes ${removed}`);
}

/**
 * @param {Run} run
 * @param {number} index
 */
function describeEvent(run, index) {
  return abbreviate(describeInFull(run, index), 2 * SUMMARY_LENGTH);
}

/**
 * @param {Run} run
 * @param {number} index
 */
function describeInFull(run, index) {
  const { kind, endpoint, subject } = run.events[index];
  const actor = endpoint === NONE ? "" : run.name(endpoint);
  const message = run.messages[subject];
  switch (kind) {
    case "INVOKE":
      return `${actor} invokes ${run.texts[run.operations[subject].call]}`;
    case "COMPLETE":
      return `${actor} completes, ${describeOutcome(run, run.operations[subject])}`;
    case "SEND":
      return `${actor} sends to ${run.name(message.to)}: ${describeMessage(run, message)}`;
    case "RECEIVE":
      return `${actor} receives from ${run.name(message.from)}: ${describeMessage(run, message)}`;
    case "DROP":
      return `dropped, ${run.name(message.from)} to ${actor}: ${describeMessage(run, message)}`;
    case "FAULT_BEGIN":
      return run.faults[subject].description;
    case "FAULT_END":
      return run.faults[subject].recovery;
    case "CHANGE":
      return `${actor} ${describeChange(run, run.changes[subject])}`;
    case "LOG":
      return `${actor} logs: ${run.texts[subject]}`;
    case "THROW":
      return `${actor} throws ${run.texts[subject]}`.replace(STOPPED_BY_SIMULATOR, "");
    case "TIMER":
      return `${actor} starts a background task`;
    case "AWAIT":
      return `${actor} awaits`;
    case "RESUME":
      return `${actor} resumes a task`;
    case "STATE_ENDS":
      return "the nodes' state has grown too large to record from here on";
  }
}

/**
 * Returns the worst thing that is wrong with a node, such as "paused", or else "".
 * @param {string} node
 * @param {RunFault[]} faults those that are active
 */
function conditionOf(node, faults) {
  const own = faults.filter(fault => fault.nodes.includes(node));
  if (own.some(fault => fault.erasesState)) {
    return "down";
  }
  const conditions = [["pause", "paused"], ["slow", "slow"], ["clock", "wrong clock"]];
  return conditions.find(([kind]) => own.some(fault => fault.kind === kind))?.[1] ?? "";
}
