// Decides which events are shown.

/** `node` is an endpoint, `type` a text, and `past` a CausalPast. */
const NO_FILTER = Object.freeze({ node: NONE, type: NONE, value: "", keyEventsOnly: false, past: null });

function isFiltering(filter) {
  return Object.keys(NO_FILTER).some(name => filter[name] !== NO_FILTER[name]);
}

/** Returns the events that pass every part of the filter, in order. */
function filterEvents(run, filter) {
  const hasValue = valueTest(run, filter.value);
  const shown = [];
  for (let index = 0; index < run.events.length; index++) {
    if ((!filter.keyEventsOnly || run.keyEvents.has(index))
        && (!filter.past || filter.past.includes(index))
        && (filter.node === NONE || involves(run, index, filter.node))
        && (filter.type === NONE || (run.messageOf(index) ?? run.operationOf(index))?.type === filter.type)
        && (filter.value === "" || mentions(run, index, hasValue))) {
      shown.push(index);
    }
  }
  return shown;
}

function involves(run, index, node) {
  const message = run.messageOf(index);
  return message ? message.from === node || message.to === node : run.events[index].endpoint === node;
}

function mentions(run, index, hasValue) {
  const { kind, subject } = run.events[index];
  switch (kind) {
    case "SEND":
    case "RECEIVE":
    case "DROP":
      return hasValue(run.messages[subject].body);
    case "INVOKE":
    case "COMPLETE":
      return hasValue(run.operations[subject].call) || hasValue(run.operations[subject].result);
    case "CHANGE": {
      const { field, value, edit } = run.changes[subject];
      return hasValue(field) || hasValue(value) || Boolean(edit?.added.some(([, text]) => hasValue(text)));
    }
    case "LOG":
    case "THROW":
      return hasValue(subject);
    default:
      return false;
  }
}

/** Returns a test for texts. It matches whole words and numbers, so 7 finds neither 702 nor a message id of 7. */
function valueTest(run, value) {
  const UNTESTED = 0;
  const PRESENT = 1;
  const ABSENT = 2;
  const literal = value.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
  const notInsideWord = /^\w/.test(value) ? `(?<!(?:\\w|"msg_id":|"in_reply_to":)${literal})` : "";
  const pattern = new RegExp(literal + (/\w$/.test(value) ? "\\b" : "") + notInsideWord);
  const results = new Uint8Array(run.texts.length);
  return text => {
    if (text !== NONE && results[text] === UNTESTED) {
      results[text] = pattern.test(run.texts[text]) ? PRESENT : ABSENT;
    }
    return text !== NONE && results[text] === PRESENT;
  };
}
