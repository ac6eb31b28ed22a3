// Draws a log as a table, with a row for each node and a column for each index.
// The view knows a log and its parts only by these customary names, which docs/play.adoc lists.

const LOG_NAME = /(^logs?|\.logs?|Logs?|^entries|\.entries)(\[[^\]]*\])?$/;
const LIST_IN_LOGS_NAME = /^logs\.\w+(\[[^\]]*\])?$/;
/** A store's key "slot 3", or a node's copy of it in a map named slots. All of them belong to the log SLOTS. */
const SLOT_NAME = /^(?:values\["slot |(?:\w+\.)*slots\[)(\d{1,15})"?\]$/;
const SLOTS = "slots";
const MAP_ENTRY_NAME = /^(.*)\[(\d{1,15})\]$/;
const COMMIT_INDEX_NAME = /(^|\.)commitIndex$/;
const SNAPSHOT_INDEX_NAME = /(^|\.)(lastIncluded|snapshot)Index$/;
/** An operation of the Raft library's own, such as "checkpoint, format 1". Its arguments mean nothing to a reader. */
const LIBRARY_OPERATION = /"name":"([^"]+), format \d+"/;
const TERM_NAMES = new Set(['"term"', '"epoch"', '"view"', '"ballot"']);
const MIN_LOG_COLUMNS = 5;
const MAX_LOG_COLUMNS = 8;

/** @typedef {{index: number, text: number, field: string}} LogEntry */

/**
 * One node's copy of a log.
 * @typedef {object} LogCopy
 * @property {ServerState} server
 * @property {LogEntry[]} entries in the order of their indexes
 * @property {number} firstIndex
 * @property {number} commitIndex NONE if the node has no such field
 */

/**
 * Returns the name of the log that a field belongs to, or "". A log is a list, or a map from indexes to entries.
 * @param {{name: string, isCollection: boolean}} field
 */
function logOf({ name, isCollection }) {
  if (isCollection) {
    return isLogList(name) ? name : "";
  }
  if (SLOT_NAME.test(name)) {
    return SLOTS;
  }
  const map = MAP_ENTRY_NAME.exec(name)?.[1] ?? "";
  return LOG_NAME.test(map) ? map : "";
}

/** @param {string} name of a list */
function isLogList(name) {
  return LOG_NAME.test(name) || LIST_IN_LOGS_NAME.test(name);
}

/** @param {string} name of a map's entry that belongs to a log */
function indexInLog(name) {
  return Number(SLOT_NAME.exec(name)?.[1] ?? MAP_ENTRY_NAME.exec(name)?.[2]);
}

/**
 * Returns the msg of each record in a slot, at any depth. Of a record without one, such as a commit, it returns the type.
 * @param {string} json
 * @returns {string[]}
 */
function messagesIn(json) {
  const fields = /^[{[]/.test(json) ? jsonFields(json) : [];
  const own = fields.find(([name]) => name === '"msg"') ?? fields.find(([name]) => name === '"@type"');
  // A list's element has no name, so jsonFields returns it in the name's place.
  return own ? [own[1].startsWith('"') ? unquote(own[1]) : own[1]] : fields.flatMap(([name, value]) => messagesIn(value || name));
}

/** @param {string} slot */
function slotText(slot) {
  return abbreviate(messagesIn(slot).join(", "), 3 * CELL_LENGTH) || cellText(slot);
}

/**
 * Adds the unused indexes between these, if the table has room for all of them.
 * @param {number[]} indexes in ascending order
 */
function withGaps(indexes) {
  const length = indexes.length === 0 ? 0 : indexes[indexes.length - 1] - indexes[0] + 1;
  return length <= MAX_LOG_COLUMNS ? Array.from({ length }, (_, position) => indexes[0] + position) : indexes;
}

/**
 * A cell shows only a record's values, so this names its fields. An entry with a term shows its command instead.
 * @param {string} entry
 */
function cellKey(entry) {
  const names = entry.startsWith('{"') ? jsonFields(entry).map(([name]) => name) : [];
  const needsKey = names.length > 0 && !names.some(name => TERM_NAMES.has(name));
  return needsKey ? ` (each cell: ${names.join(", ").replaceAll('"', "")})` : "";
}

class ClusterLogs {
  /**
   * @param {Run} run
   * @param {Palette} palette for entries that have no term
   */
  constructor(run, palette) {
    this.run = run;
    this.palette = palette;
    // Slots with the same messages have the same colour, although their IDs differ.
    this.slotPalette = new Palette(run.changes
      .filter(({ field, value }) => value !== NONE && SLOT_NAME.test(run.texts[field]))
      .map(({ value }) => slotText(run.texts[value])));
  }

  /**
   * Shows the highest indexes that any node has.
   * @param {string} name
   * @param {ServerState[]} nodes
   * @param {string} group "" if they have none
   */
  table(name, nodes, group) {
    const copies = nodes.map(node => this.#copy(name, node));
    const snapshotEnds = copies.filter(copy => copy.firstIndex > 1).map(copy => copy.firstIndex - 1);
    const used = new Set([...snapshotEnds, ...copies.flatMap(copy => copy.entries.slice(-MAX_LOG_COLUMNS).map(entry => entry.index))]);
    const indexes = withGaps([...used].sort((a, b) => a - b).slice(-MAX_LOG_COLUMNS));
    while (indexes.length < MIN_LOG_COLUMNS) {
      indexes.push(Math.max(...copies.map(copy => copy.firstIndex), ...indexes.map(index => index + 1)));
    }
    const hasCommits = copies.some(copy => copy.commitIndex !== NONE);
    const sample = copies.flatMap(copy => copy.entries).at(0);
    const isOfSlots = name === SLOTS;
    const sampleText = sample ? this.run.texts[sample.text] : "";
    const key = isOfSlots && messagesIn(sampleText).length > 0 ? " (each cell: the slot's messages)" : cellKey(sampleText);
    const classes = ["log-table", hasCommits && "with-commits", isOfSlots && "slot-table"];
    return element("table", { class: classes.filter(Boolean).join(" ") },
      element("caption", {}, group !== "" && `group ${group}: `, name, key,
        hasCommits && " (underlined if committed)",
        nodes.some(node => Number.isFinite(node.watermark)) && " (the bar is the watermark)"),
      element("tr", {}, [isOfSlots ? "slot" : "index", ...indexes].map(heading => element("th", { scope: "col" }, String(heading)))),
      copies.map(copy => element("tr", {},
        element("th", { scope: "row" }, copy.server.name),
        this.#cells(copy, indexes))));
  }

  /**
   * A log with a commit index counts from 1, as Raft's does, unless the constructor has put a placeholder at 0.
   * @param {string} name
   * @param {ServerState} server
   * @returns {LogCopy}
   */
  #copy(name, server) {
    const commitIndex = this.#integer(server, COMMIT_INDEX_NAME);
    const hasPlaceholder = this.run.initialFields.some(field =>
      this.run.texts[field.name] === name && field.elements.length === 1);
    const origin = commitIndex === undefined || hasPlaceholder ? 0 : 1;
    const ofLog = { ...server, fields: server.fields.filter(field => isWithin(field.name, name.split(".", 1)[0])) };
    const firstIndex = origin + (this.#integer(ofLog, SNAPSHOT_INDEX_NAME) ?? this.#integer(server, SNAPSHOT_INDEX_NAME) ?? 0);
    const entries = server.fields.filter(field => logOf(field) === name).flatMap(field => {
      const start = field.isCollection ? firstIndex : indexInLog(field.name);
      return field.elements.map((text, position) => ({ index: start + position, text, field: field.name }));
    });
    return { server, entries: entries.sort((a, b) => a.index - b.index), firstIndex, commitIndex: commitIndex ?? NONE };
  }

  /**
   * @param {ServerState} server
   * @param {RegExp} name
   */
  #integer(server, name) {
    return server.fields
      .filter(field => name.test(field.name))
      .map(field => Number(this.run.texts[field.elements[0]]))
      .find(Number.isSafeInteger);
  }

  /**
   * @param {LogCopy} copy
   * @param {number[]} indexes
   */
  #cells({ server, entries, firstIndex, commitIndex }, indexes) {
    /** @type {(text: string, colspan: number) => HTMLElement} */
    const note = (text, colspan) => element("td", { class: "log-note", colspan }, text);
    const lastIndex = entries.at(-1)?.index ?? Infinity;
    if (server.condition === "down") {
      return [note("down", indexes.length)];
    }
    if (lastIndex < indexes[0]) {
      return [note(`ends at index ${lastIndex}`, indexes.length)];
    }
    const cells = indexes.filter(index => index >= firstIndex).map(index => {
      const entry = entries.findLast(each => each.index === index);
      const cell = entry ? this.#entry(server, entry, index <= commitIndex) : element("td");
      cell.classList.toggle("beyond-watermark", index >= server.watermark);
      return cell;
    });
    return cells.length < indexes.length ? [note("snapshot", indexes.length - cells.length), ...cells] : cells;
  }

  /**
   * @param {ServerState} server
   * @param {LogEntry} entry
   * @param {boolean} isCommitted
   */
  #entry(server, entry, isCommitted) {
    const text = this.run.texts[entry.text];
    const fields = text.startsWith('{"') ? jsonFields(text) : [];
    const term = fields.find(([name, value]) => TERM_NAMES.has(name) && /^\d+$/.test(value));
    const rest = fields.filter(field => field !== term).map(field => field.join(":"));
    const payload = term ? commandValues(rest.length > 0 ? `{${rest}}` : "") : cellText(text);
    const attributes = {
      class: isCommitted ? "entry committed" : "entry",
      title: isCommitted ? `Committed: ${text}` : text,
      ...stateFieldAttributes(server.name, entry.field, server.time),
    };
    if (SLOT_NAME.test(entry.field) && !term) {
      return withHue(element("td", attributes, slotText(text)), this.slotPalette.hueOf(slotText(text)));
    }
    const cell = element("td", attributes, term !== undefined && element("b", {}, term[1]), payload);
    return withHue(cell, term ? nthHue(Number(term[1])) : this.palette.hueOf(entry.text));
  }
}

/**
 * Returns the type and the fields of the request that a replicated service's entry carries, or "".
 * @param {string} json
 * @returns {string}
 */
function requestIn(json) {
  const fields = new Map(/^[{[]/.test(json) ? jsonFields(json) : []);
  if (fields.has('"type"') && fields.has('"request"')) {
    return `{"type":${fields.get('"type"')},"request":${fields.get('"request"')}}`;
  }
  return [...fields].map(([name, value]) => requestIn(value || name)).find(Boolean) ?? "";
}

/**
 * Returns the values of what tends to be the command: the first inner record with a name, or else the last one.
 * Of a command that only carries another to its shard, it returns the inner one.
 * @param {string} entry
 */
function commandValues(entry) {
  const request = requestIn(entry);
  if (request !== "") {
    return abbreviate(valuesOf(request), 3 * CELL_LENGTH);
  }
  const text = entry.slice(Math.max(0, entry.lastIndexOf('"command":{')));
  const ofLibrary = LIBRARY_OPERATION.exec(text);
  if (ofLibrary) {
    return ofLibrary[1];
  }
  const named = text.search(/\{"(name|type)":/);
  const start = named >= 0 ? named : Math.max(0, text.lastIndexOf('{"'));
  const [upToFirstList] = text.slice(start).split(/\],"\w+":/); // Later fields would look like more of its elements.
  return abbreviate(valuesOf(upToFirstList), 3 * CELL_LENGTH);
}
