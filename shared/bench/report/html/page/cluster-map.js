// Draws the servers, their links, the faults and the messages at one moment.

const MAX_DRAWN_MESSAGES = 300;
const MAX_LABELLED_MESSAGES = 40;
const TAP_RADIUS = 14;
const TIMER_RING_GAP = 4;
const CLIENT_LABEL_WIDTH = 40;
/** More lines would hide everything else. The nodes' outlines still show the sides of a partition. */
const MAX_DRAWN_LINKS = 60;
/** A node has no colour in its initial role. Red is for faults. */
const ROLE_HUES = [90, 150, 250, 310];

class ClusterMap {
  #network = svgElement("g");
  #timers = svgElement("g");
  #messages = svgElement("g");
  #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    this.layout = new ClusterLayout(run);
    const types = run.messages.filter(message => !run.involvesClient(message)).map(message => message.type);
    this.palette = new Palette(types);
    const constants = run.texts.filter(text => ENUM_CONSTANT.test(text));
    const initial = run.initialFields.map(field => run.texts[field.elements[0]]);
    this.roles = constants.filter(constant => !initial.includes(constant)).sort();
    this.usedLinks = new Set(run.messages.map(({ from, to }) => this.#linkId(from, to)));
    this.element = svgElement("svg", {
      class: this.layout.isRoomy ? "cluster-map" : "cluster-map crowded",
      viewBox: this.layout.viewBox,
      role: "img",
      "aria-label": `${counted(this.layout.nodes.length, "node")}, and the messages between them`,
    }, this.#network, this.#timers, this.#messages);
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
    const status = this.layout.isRoomy ? condition || role.toLowerCase() : "";
    const classes = ["server", condition && "troubled", condition === "down" && "down", isInMinority && "cut-off"];
    return svgElement("g", { class: classes.filter(Boolean).join(" "), "data-node": name },
      rank >= 0 ? withHue(circle, ROLE_HUES[rank % ROLE_HUES.length]) : circle,
      svgElement("text", { x, y: status ? y - 9 : y, class: "server-name" }, abbreviate(name, 6)),
      svgElement("text", { x, y: y + 7, class: "status" }, status));
  }

  /**
   * Draws a ring around each node that has a resettable timer, such as an election timeout. It shrinks as time passes.
   * @param {RunTimer[]} timers those that are running, the next one first
   * @param {number} time
   */
  drawTimers(timers, time) {
    setChildren(this.#timers, this.layout.nodes.map(node => {
      const timer = timers.find(each => each.node === node && each.isResettable);
      const { x, y, radius } = this.layout.spot(node);
      return timer !== undefined && svgElement("circle", {
        class: "timer-ring",
        r: radius + TIMER_RING_GAP,
        transform: `translate(${x} ${y}) rotate(-90)`,
        pathLength: 1,
        "stroke-dasharray": `${fractionLeft(timer, time)} 1`,
      });
    }));
  }

  /** @param {Flight[]} flights */
  drawMessages(flights) {
    const drawn = flights.slice(-MAX_DRAWN_MESSAGES);
    const points = drawn.map(({ id, progress }) => {
      const { from, to } = this.run.messages[id];
      const shownProgress = this.#reducedMotion.matches ? HALFWAY : progress;
      return pointBetween(this.layout.spot(from, to), this.layout.spot(to, from), shownProgress);
    });
    const labels = new MessageLabels(this.#obstacles(), points);
    setChildren(this.#messages, drawn.map(({ id, isDropped }, position) => {
      const message = this.run.messages[id];
      const point = points[position];
      const place = `translate(${point.x} ${point.y})`;
      const shape = isDropped
        ? svgElement("path", { d: "M-6-6 6 6M6-6-6 6", transform: place })
        : svgElement("path", { d: "M8 0-6 6-3 0-6-6Z", transform: `${place} rotate(${point.degrees})` });
      const flight = svgElement("g", { class: isDropped ? "flight dropped" : "flight", "data-message": id },
        svgElement("circle", { r: TAP_RADIUS, transform: place }),
        shape,
        flights.length <= MAX_LABELLED_MESSAGES && labels.place(message, this.run.texts[message.type], point));
      return this.run.involvesClient(message) ? flight : withHue(flight, this.palette.hueOf(message.type));
    }));
  }

  /** Returns the boxes of the servers and the clients, with their captions. */
  #obstacles() {
    const { layout } = this;
    const servers = [...layout.nodes, ...layout.services].map(server => layout.spot(server));
    const clients = layout.isRoomy ? layout.nodes.map(node => layout.clientsOf(node)) : [];
    return [
      ...servers.map(({ x, y, radius }) => ({ x, y, width: 2 * radius, height: 2 * radius })),
      ...clients.map(({ x, y, radius }) =>
        ({ x, y: y + (y > 0 ? radius : -radius), width: CLIENT_LABEL_WIDTH, height: 2 * radius + LABEL_PITCH })),
    ];
  }
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {string} classes
 */
function mapLine(from, to, classes) {
  return svgElement("line", { x1: from.x, y1: from.y, x2: to.x, y2: to.y, class: classes });
}
