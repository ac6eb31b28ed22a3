// Reconstructs the nodes' fields at any moment, by replaying their changes.

/**
 * @typedef {object} FieldState
 * @property {number[]} elements texts; at most one, unless the field is a collection
 * @property {boolean} isCollection
 * @property {number} changed the event that last changed the field, or NONE
 */

/** Moving forward replays only the events in between. */
class NodeStates {
  #moment = NONE;
  #isRecorded = true;
  /** @type {Map<number, Map<number, FieldState>>} */
  #fields = new Map();

  /** @param {Run} run */
  constructor(run) {
    this.run = run;
  }

  /**
   * Returns a node's fields just after an event, by the texts of their names. The result is valid until the next call.
   * It is null if the trace had stopped recording state by then.
   * @param {number} node
   * @param {number} moment
   */
  at(node, moment) {
    if (moment < this.#moment) {
      this.#moment = NONE;
      this.#isRecorded = true;
      this.#fields.clear();
    }
    while (this.#moment < moment) {
      this.#moment++;
      this.#apply(this.run.events[this.#moment]);
    }
    return this.#isRecorded ? this.#of(node) : null;
  }

  /** @param {number} node */
  #of(node) {
    let fields = this.#fields.get(node);
    if (!fields) {
      const initial = this.run.initialFields.filter(field => field.node === node);
      fields = new Map(initial.map(({ name, elements, isCollection }) =>
        [name, { elements: [...elements], isCollection, changed: NONE }]));
      this.#fields.set(node, fields);
    }
    return fields;
  }

  /** @param {RunEvent} event */
  #apply({ kind, endpoint, subject }) {
    const { run } = this;
    if (kind === "CHANGE") {
      applyChange(this.#of(endpoint), run.changes[subject], this.#moment);
    } else if (kind === "FAULT_BEGIN" && run.faults[subject].erasesState) {
      [...this.#fields.keys()]
        .filter(node => run.faults[subject].nodes.includes(run.name(node)))
        .forEach(node => this.#fields.delete(node));
    } else if (kind === "STATE_ENDS") {
      this.#isRecorded = false;
    }
  }
}

/**
 * @param {Map<number, FieldState>} fields
 * @param {Change} change
 * @param {number} index
 */
function applyChange(fields, change, index) {
  if (change.edit) {
    const elements = change.before ? [...change.before] : fields.get(change.field)?.elements ?? [];
    for (const position of change.edit.removed.toReversed()) {
      elements.splice(position, 1);
    }
    for (const [position, text] of change.edit.added) {
      elements.splice(position, 0, text);
    }
    fields.set(change.field, { elements, isCollection: true, changed: index });
  } else if (change.value === NONE) {
    fields.delete(change.field);
  } else {
    fields.set(change.field, { elements: [change.value], isCollection: false, changed: index });
  }
}
