// Reconstructs a node's fields at any moment, by replaying their changes.

/**
 * Returns the fields that have changed since the node last started, as they are just after an event. The result maps
 * each name to {elements, isCollection, changed}, where `elements` are texts and `changed` is an event.
 *
 * Returns null if the trace had stopped recording state by then.
 */
function nodeState(run, node, moment) {
  const fields = new Map();
  for (let index = 0; index <= moment; index++) {
    const { kind, endpoint, subject } = run.events[index];
    if (kind === "CHANGE" && endpoint === node) {
      applyChange(fields, run.changes[subject], index);
    } else if (kind === "FAULT_BEGIN" && losesState(run.faults[subject], run.name(node))) {
      fields.clear();
    } else if (kind === "STATE_ENDS") {
      return null;
    }
  }
  return fields;
}

function losesState(fault, name) {
  return fault.erasesState && fault.nodes.includes(name);
}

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
