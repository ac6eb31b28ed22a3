// Builds elements. Strings always become text nodes, so nothing that a node wrote is ever parsed as HTML.

const LONG_TEXT_PREVIEW = 600;

function byId(id) {
  return document.getElementById(id);
}

function element(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

function svgElement(tag, attributes = {}, ...children) {
  return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

/** Children may be nested in arrays, and those that are null or false are left out. */
function fill(created, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    created.setAttribute(name, value);
  }
  setChildren(created, ...children);
  return created;
}

function setChildren(parent, ...children) {
  parent.replaceChildren();
  for (const child of children.flat(Infinity)) {
    if (child !== null && child !== false) {
      parent.append(child);
    }
  }
}

function button(label, onClick, attributes = {}) {
  const created = element("button", { type: "button", ...attributes }, label);
  created.addEventListener("click", onClick);
  return created;
}

function linkButton(label, onClick) {
  return button(label, onClick, { class: "link" });
}

/** Shows what a sentence of the judge has between backticks as code. A backtick inside a word is a node's own. */
function withCode(sentence) {
  return sentence.split(/(?<=^|[\s(])`(.*?)`(?=$|[\s.,;:)])/)
    .map((part, position) => position % 2 === 0 ? part : element("code", {}, part));
}

/** Shows the beginning of a long text, and the rest on request. */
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

/** Returns the style sheet's colours in the current colour scheme, in a form that a canvas accepts. */
function readColours() {
  const probe = document.body.appendChild(element("span"));
  const colours = {};
  for (const name of ["paper", "ink", "soft", "rule", "line", "link", "fault", "good", "warning", "state"]) {
    probe.style.color = `var(--${name})`;
    colours[name] = getComputedStyle(probe).color;
  }
  probe.remove();
  return colours;
}

/** Calls the listener when the element's width or the colour scheme changes. */
function onRestyle(watched, listener) {
  let width = watched.clientWidth;
  new ResizeObserver(() => {
    if (watched.clientWidth !== width) {
      width = watched.clientWidth;
      requestAnimationFrame(listener);
    }
  }).observe(watched);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", listener);
}

/** Clears a canvas, gives it the screen's resolution, and returns a context that draws in CSS pixels. */
function prepareCanvas(canvas, width, height) {
  canvas.width = Math.round(width * devicePixelRatio);
  canvas.height = Math.round(height * devicePixelRatio);
  const context = canvas.getContext("2d");
  context.scale(devicePixelRatio, devicePixelRatio);
  return context;
}
