// Draws the servers, their links, the faults and the messages at one moment.

const MAX_DRAWN_MESSAGES = 300;
const MAX_LABELLED_MESSAGES = 12;
const MESSAGE_LABEL_LENGTH = 24;
const LABEL_PITCH = 14;
const LABEL_CHARACTER_WIDTH = 6.6;
/** More lines would hide everything else. The nodes' outlines still show the sides of a partition. */
const MAX_DRAWN_LINKS = 60;
/** A node has no colour in its initial role. Red is for faults. */
const ROLE_HUES = [90, 150, 250, 310];

class ClusterMap {
  #network = svgElement("g");
  #messages = svgElement("g");
  #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    this.layout = new ClusterLayout(run);
    const constants = run.texts.filter(text => ENUM_CONSTANT.test(text));
    const initial = run.initialFields.map(field => run.texts[field.elements[0]]);
    this.roles = constants.filter(constant => !initial.includes(constant)).sort();
    this.usedLinks = new Set(run.messages.map(({ from, to }) => this.#linkId(from, to)));
    this.element = svgElement("svg", {
      class: this.layout.isRoomy ? "cluster-map" : "cluster-map crowded",
      viewBox: this.layout.viewBox,
      role: "img",
      "aria-label": `${counted(this.layout.nodes.length, "node")}, and the messages between them`,
    }, this.#network, this.#messages);
  }

  /**
   * @param {RunFault[]} faults those that are active
   * @param {(node: number) => string} roleOf returns a word to show at a node
   */
  drawNetwork(faults, roleOf) {
    const { run, layout } = this;
    const servers = [...layout.nodes, ...layout.services];
    /** @type {(from: number, to: number) => boolean} */
    const isCut = (from, to) => faults.some(fault => cutsLink(fault, run.name(from), run.name(to)));
    const links = layout.nodes.flatMap((a, position) => servers.slice(position + 1).map(b => ({ a, b })));
    const cuts = links.filter(({ a, b }) => isCut(a, b) || isCut(b, a));
    const used = links.filter(({ a, b }) => this.usedLinks.has(this.#linkId(a, b)));
    const drawn = [links, [...new Set([...used, ...cuts])], used, cuts].find(some => some.length <= MAX_DRAWN_LINKS) ?? [];
    /** @param {number} node */
    const isInMinority = node => 2 * layout.nodes.filter(other => isCut(other, node)).length >= layout.nodes.length;

    setChildren(this.#network,
      drawn.map(link => mapLine(layout.spot(link.a), layout.spot(link.b), cuts.includes(link) ? "wire severed" : "wire")),
      layout.nodes.map(node => this.#clients(node)),
      layout.services.map(service => this.#service(service)),
      layout.nodes.map(node => this.#node(node, conditionOf(run.name(node), faults), roleOf(node), isInMinority(node))));
  }

  /**
   * @param {number} a
   * @param {number} b
   */
  #linkId(a, b) {
    return Math.min(a, b) * this.run.endpoints.length + Math.max(a, b);
  }

  /** @param {number} node */
  #clients(node) {
    const spot = this.layout.clientsOf(node);
    const { x, y, radius } = spot;
    return svgElement("g", { class: "clients" },
      mapLine(spot, this.layout.spot(node), "wire"),
      svgElement("rect", { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius, rx: 2 }),
      this.layout.isRoomy && svgElement("text", { x, y: y + (y > 0 ? 18 : -18) }, "client"));
  }

  /** @param {number} service */
  #service(service) {
    const { x, y, radius } = this.layout.spot(service);
    return svgElement("g", { class: "service" },
      svgElement("rect", { x: x - radius, y: y - 15, width: 2 * radius, height: 30, rx: 5 }),
      svgElement("text", { x, y }, this.run.name(service)));
  }

  /**
   * @param {number} node
   * @param {string} condition
   * @param {string} role
   * @param {boolean} isInMinority
   */
  #node(node, condition, role, isInMinority) {
    const { x, y, radius } = this.layout.spot(node);
    const name = this.run.name(node);
    const circle = svgElement("circle", { cx: x, cy: y, r: radius });
    const rank = this.roles.indexOf(role);
    const status = condition || role.toLowerCase();
    const classes = ["server", condition && "troubled", condition === "down" && "down", isInMinority && "cut-off"];
    return svgElement("g", { class: classes.filter(Boolean).join(" "), "data-node": name },
      rank >= 0 ? withHue(circle, ROLE_HUES[rank % ROLE_HUES.length]) : circle,
      svgElement("text", { x, y, class: "server-name" }, abbreviate(name, 6)),
      this.layout.isRoomy && svgElement("text", { x, y: y + radius + 10, class: "haloed" }, status));
  }

  /** @param {Flight[]} flights */
  drawMessages(flights) {
    const { nodes, services, isRoomy } = this.layout;
    const labels = [...nodes, ...services].map(server => this.layout.spot(server)).flatMap(({ x, y, radius }) =>
      (isRoomy && this.roles.length > 0 ? [y, y + radius + 10] : [y]).map(line => ({ x, y: line, width: 2 * radius })));
    setChildren(this.#messages, flights.slice(-MAX_DRAWN_MESSAGES).map(({ id, progress, isDropped }) => {
      const message = this.run.messages[id];
      const from = this.layout.spot(message.from, message.to);
      const to = this.layout.spot(message.to, message.from);
      const point = pointBetween(from, to, this.#reducedMotion.matches ? HALFWAY : progress);
      const place = `translate(${point.x} ${point.y})`;
      const text = describeMessage(this.run, message);
      const shape = isDropped
        ? svgElement("path", { d: "M-6-6 6 6M6-6-6 6", transform: place })
        : svgElement("path", { d: "M8 0-6 6-3 0-6-6Z", transform: `${place} rotate(${point.degrees})` });
      return svgElement("g", { class: isDropped ? "flight dropped" : "flight", "data-message": id },
        svgElement("title", {}, text),
        tinted(shape, this.run.texts[message.type]),
        flights.length <= MAX_LABELLED_MESSAGES && placeLabel(abbreviate(text, MESSAGE_LABEL_LENGTH), point, labels));
    }));
  }
}

/**
 * Returns a label near a point, unless it would cover one that has been placed already.
 * @param {string} text
 * @param {Point} point
 * @param {(Point & {width: number})[]} placed
 */
function placeLabel(text, point, placed) {
  const width = text.length * LABEL_CHARACTER_WIDTH;
  const x = clamp(point.x, (width - MAP_WIDTH) / 2, (MAP_WIDTH - width) / 2);
  const neighbours = placed.filter(other => 2 * Math.abs(other.x - x) < other.width + width);
  const y = [-1, 1, -2, 2]
    .map(lines => point.y + lines * LABEL_PITCH)
    .find(line => neighbours.every(other => Math.abs(other.y - line) >= LABEL_PITCH));
  if (y === undefined) {
    return null;
  }
  placed.push({ x, y, width });
  return svgElement("text", { x, y, class: "haloed" }, text);
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {string} classes
 */
function mapLine(from, to, classes) {
  return svgElement("line", { x1: from.x, y1: from.y, x2: to.x, y2: to.y, class: classes });
}

/**
 * Gives equal texts the same colour.
 * @template {HTMLElement | SVGElement} E
 * @param {E} shape
 * @param {string} text
 */
function tinted(shape, text) {
  const hash = [...text].reduce((sum, character) => (31 * sum + character.charCodeAt(0)) % 1000003, 0);
  return withHue(shape, hash * 137 % 360); // near the golden angle, so that "1" and "2" differ clearly
}

/**
 * @template {HTMLElement | SVGElement} E
 * @param {E} shape
 * @param {number} degrees
 */
function withHue(shape, degrees) {
  shape.classList.add("tinted");
  shape.style.setProperty("--hue", String(degrees));
  return shape;
}
