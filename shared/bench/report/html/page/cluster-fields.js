// Shows each node's fields. Collections are rows of cells that line up from node to node.

const MAX_MAIN_FIELDS = 10;
const MAX_MAP_ENTRIES = 6;
const MAX_CELLS = 12;
const MAX_CELLS_IN_CROWD = 6;
const CELL_LENGTH = 11;
const VALUE_LENGTH = 70;
const ENUM_CONSTANT = /^[A-Z][A-Z_]{2,15}$/;
const BEATS_HIGHLIGHTED = 1;

/** @typedef {FieldState & {name: string}} NamedField */

/**
 * Returns "logs" for the map entry "logs[k1].size".
 * @param {string} name
 */
function declaredName(name) {
  return name.split("[", 1)[0];
}

/**
 * Returns the declared names of a run's fields, and those that are shown at first: the node's own fields and the
 * collections of its parts. If those are few, the other fields of its parts are shown too.
 * @param {Run} run
 */
function surveyFields(run) {
  const isCollection = new Map(run.initialFields.map(field => [field.name, field.isCollection]));
  run.changes.forEach(change => isCollection.set(change.field, isCollection.get(change.field) || change.edit !== null));
  const fields = [...isCollection].map(([text, isList]) => ({ name: declaredName(run.texts[text]), isList }));
  const all = [...new Set(fields.map(({ name }) => name))];
  const main = [...new Set(fields.filter(({ name, isList }) => isList || !name.includes(".")).map(({ name }) => name))];
  return { all, main: (all.length <= MAX_MAIN_FIELDS ? all : main).slice(0, MAX_MAIN_FIELDS) };
}

/**
 * Whether a field is the chosen one, or a part of it.
 * @param {string} name
 * @param {string} chosen
 */
function isWithin(name, chosen) {
  return name === chosen || name.startsWith(`${chosen}.`) || name.startsWith(`${chosen}[`);
}

/**
 * Shortens a record's JSON to its values.
 * @param {string} text
 */
function valuesOf(text) {
  const isRecord = text.startsWith('{"');
  return isRecord ? text.replace(/"[^"]*":(null)?|[{}[\]",]/g, " ").replace(/ +/g, " ").trim() : text;
}

/**
 * Records tend to begin with a version and end with their payload, so this leaves out values from the middle.
 * @param {string} text
 */
function cellText(text) {
  const [first, ...rest] = valuesOf(text).split(" ");
  let shown = valuesOf(text);
  while (shown.length > CELL_LENGTH && rest.length > 1) {
    rest.shift();
    shown = `${first}…${rest.join(" ")}`;
  }
  return abbreviate(shown, CELL_LENGTH);
}

class ClusterFields {
  #collator = new Intl.Collator("en", { numeric: true });

  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    this.states = new NodeStates(run);
    this.nodes = run.endpointsWith("node");
    this.maxCells = this.nodes.length <= MAX_ROOMY_NODES ? MAX_CELLS : MAX_CELLS_IN_CROWD;
  }

  /**
   * Returns the value of a node's first field that looks like an enum constant, such as "LEADER".
   * @param {number} node
   * @param {number} moment
   */
  roleOf(node, moment) {
    const values = this.#fieldsOf(node, moment)
      .filter(field => !field.isCollection && /^\w+$/.test(field.name))
      .map(field => this.run.texts[field.elements[0]]);
    return values.find(value => ENUM_CONSTANT.test(value)) ?? "";
  }

  /**
   * Returns a row for each node.
   * @param {Player} player
   * @param {string[]} chosen the fields to show
   */
  rows(player, chosen) {
    const faults = this.run.faultsAt(player.index);
    const shown = this.nodes.map(node => this.#select(this.#fieldsOf(node, player.index), chosen));
    const lists = shown.flatMap(({ fields }) => fields.filter(field => field.isCollection));
    const nameWidth = Math.min(14, Math.max(0, ...lists.map(list => list.name.length)));

    return this.nodes.map((node, position) => {
      const name = this.run.name(node);
      const condition = conditionOf(name, faults);
      const { fields, omitted } = condition === "down" ? { fields: [], omitted: 0 } : shown[position];
      return element("div", { class: "node-row", "data-node": name, style: `--name-width: ${nameWidth}ch` },
        element("b", {}, name),
        element("div", { class: "node-fields" },
          condition !== "" && element("em", {}, condition),
          this.states.at(node, player.index) === null && "too large to record",
          fields.filter(field => !field.isCollection).map(field => this.#scalar(field, player)),
          fields.filter(field => field.isCollection).map(field => this.#list(field, lists, player)),
          omitted > 0 && element("span", { class: "field-name" }, `and ${formatCount(omitted)} more`)));
    });
  }

  /**
   * @param {number} node
   * @param {number} moment
   * @returns {NamedField[]}
   */
  #fieldsOf(node, moment) {
    return [...this.states.at(node, moment) ?? []].map(([name, state]) => ({ ...state, name: this.run.texts[name] }));
  }

  /**
   * Of a large map, this keeps the entries that changed last.
   * @param {NamedField[]} all
   * @param {string[]} chosen
   */
  #select(all, chosen) {
    const groups = chosen.map(name => all.filter(field => isWithin(field.name, name)));
    const fields = groups.flatMap(group => group
      .toSorted((a, b) => b.changed - a.changed)
      .slice(0, MAX_MAP_ENTRIES)
      .sort((a, b) => this.#collator.compare(a.name, b.name)));
    return { fields: [...new Set(fields)], omitted: groups.flat().length - fields.length };
  }

  /**
   * @param {NamedField} field
   * @param {Player} player
   */
  #scalar(field, player) {
    const value = this.run.texts[field.elements[0]];
    const compact = value.replace(/"(\w+)":/g, "$1:");
    return element("span", { class: isFresh(field, player) ? "field fresh" : "field", title: value },
      element("span", { class: "field-name" }, field.name), " ", abbreviate(compact, VALUE_LENGTH));
  }

  /**
   * Shows the same positions as the longest list of this name does, unless this list ends before them.
   * @param {NamedField} field
   * @param {NamedField[]} lists those of all nodes
   * @param {Player} player
   */
  #list(field, lists, player) {
    const { texts } = this.run;
    const namesakes = lists.filter(list => list.name === field.name).map(list => list.elements);
    const commonStart = Math.max(0, ...namesakes.map(elements => elements.length - this.maxCells));
    const start = Math.min(commonStart, field.elements.length);
    const lengths = namesakes.flatMap(elements => elements.slice(commonStart).map(text => cellText(texts[text]).length));
    const width = Math.max(1, ...lengths);
    const cells = field.elements.slice(start).map(text => tinted(
      element("span", { class: "cell", title: texts[text] }, cellText(texts[text])), texts[text]));
    return element("div", { class: isFresh(field, player) ? "field-list fresh" : "field-list" },
      element("span", { class: "field-name", title: field.name }, field.name),
      element("span", { class: "cells", style: `--cell-width: ${width}ch` },
        start > 0 && element("span", { class: "field-name", title: "Earlier elements" }, `${formatCount(start)} +`),
        field.elements.length === 0 ? element("span", { class: "field-name" }, "empty") : cells));
  }
}

/**
 * @param {FieldState} field
 * @param {Player} player
 */
function isFresh({ changed }, { beats, index }) {
  return changed !== NONE && beats[index] - beats[changed] < BEATS_HIGHLIGHTED;
}
