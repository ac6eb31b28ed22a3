// Builds elements. Strings always become text nodes, so nothing that a node wrote is ever parsed as HTML.

/** @typedef {Record<string, string | number>} Attributes */
/** @typedef {Node | string | null | false} Leaf */
/** @typedef {Leaf | Leaf[] | (Leaf | Leaf[])[]} Child */

const LONG_TEXT_PREVIEW = 600;

/** @param {string} id */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Attributes} attributes
 * @param {...Child} children
 */
function element(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

/**
 * @template {keyof SVGElementTagNameMap} T
 * @param {T} tag
 * @param {Attributes} attributes
 * @param {...Child} children
 */
function svgElement(tag, attributes = {}, ...children) {
  return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

/**
 * Children may be nested in arrays, and those that are null or false are left out.
 * @template {Element} E
 * @param {E} created
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
function fill(created, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    created.setAttribute(name, String(value));
  }
  setChildren(created, ...children);
  return created;
}

/**
 * @param {Element} parent
 * @param {...Child} children
 */
function setChildren(parent, ...children) {
  parent.replaceChildren();
  for (const child of /** @type {Leaf[]} */ (children.flat(Infinity))) {
    if (child !== null && child !== false) {
      parent.append(child);
    }
  }
}

/**
 * @param {Child} label
 * @param {() => void} onClick
 * @param {Attributes} attributes
 */
function button(label, onClick, attributes = {}) {
  const created = element("button", { type: "button", ...attributes }, label);
  created.addEventListener("click", onClick);
  return created;
}

/**
 * @param {Child} label
 * @param {() => void} onClick
 */
function linkButton(label, onClick) {
  return button(label, onClick, { class: "link" });
}

/**
 * Shows what a sentence of the judge has between backticks as code. A backtick inside a word is a node's own.
 * @param {string} sentence
 */
function withCode(sentence) {
  return sentence.split(/(?<=^|[\s(])`(.*?)`(?=$|[\s.,;:)])/)
    .map((part, position) => position % 2 === 0 ? part : element("code", {}, part));
}

/**
 * Shows the beginning of a long text, and the rest on request.
 * @param {string} text
 */
function longText(text) {
  if (text.length <= LONG_TEXT_PREVIEW) {
    return text;
  }
  const holder = element("span", { tabindex: -1 }, text.slice(0, LONG_TEXT_PREVIEW), "… ");
  holder.append(linkButton(`Show all ${formatCount(text.length)} characters`, () => {
    holder.textContent = text;
    holder.focus({ preventScroll: true });
  }));
  return holder;
}

/**
 * A screen reader reads a status line whenever it is written, so this writes only changes.
 * @param {Element} status
 * @param {string} text
 */
function announce(status, text) {
  if (status.textContent !== text) {
    status.textContent = text;
  }
}

/**
 * Identifies an element that shows a field of a message.
 * @param {number} message
 * @param {string} field
 */
function messageFieldAttributes(message, field) {
  return { "data-message": message, "data-field": field };
}

/**
 * Identifies an element that shows a field of a server at some time.
 * @param {string} server such as "n0" or "lin-kv"
 * @param {string} field
 * @param {number} micros
 */
function stateFieldAttributes(server, field, micros) {
  return { "data-node": server, "data-field": field, "data-time": micros };
}
