// Draws the servers, their links, the faults and the messages at one moment.

const MAX_DRAWN_MESSAGES = 300;
const MAX_LABELLED_MESSAGES = 40;
const TAP_RADIUS = 14;
const TIMER_RING_GAP = 4;
const NODE_LINE_PITCH = 14;
const CLIENT_LABEL_WIDTH = 40;
const FRAME_CAPTION_LENGTH = 54;
/** More lines would hide everything else. The nodes' outlines still show the sides of a partition. */
const MAX_DRAWN_LINKS = 60;
/** Messages that wait on one link line up at this fraction of its length, so that none hides another. */
const QUEUE_PITCH = 0.16;
/** A node has no colour in its initial role. Red is for faults. */
const ROLE_HUES = [90, 150, 250, 310];

class ClusterMap {
  #network = svgElement("g");
  #timers = svgElement("g");
  #messages = svgElement("g");
  #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  /** @param {ClusterMembers} members */
  constructor(members) {
    const { run } = members;
    this.run = run;
    this.members = members;
    const types = run.messages.filter(message => !run.involvesClient(message)).map(message => message.type);
    this.palette = new Palette(types);
    const constants = run.changes.filter(({ field, value }) => isRole(run.texts[field], run.texts[value])).map(({ value }) => run.texts[value]);
    const initial = run.initialFields.map(field => run.texts[field.elements[0]]);
    const labelled = run.labels.filter(({ name, value }) => name === "role" && value !== "").map(label => label.value);
    this.roles = [...new Set([...constants.filter(constant => !initial.includes(constant)).sort(), ...labelled])];
    this.usedLinks = new Set(run.messages.map(({ from, to }) => this.#linkId(from, to)));
    // The links of nodes with roles change with every leader, so those nodes keep their places on a ring.
    this.layout = new ClusterLayout(members, (a, b) => this.roles.length === 0 && a !== b && this.usedLinks.has(this.#linkId(a, b)));
    const { top, height } = this.layout.extent;
    this.element = svgElement("svg", {
      class: this.layout.isRoomy ? "cluster-map" : "cluster-map crowded",
      viewBox: `${-MAP_WIDTH / 2} ${top} ${MAP_WIDTH} ${height}`,
      role: "img",
      "aria-label": `${counted(this.layout.nodes.length, "node")}, and the messages between them`,
    }, this.#network, this.#timers, this.#messages);
  }

  /**
   * @param {number} moment
   * @param {(node: number) => Standing} standingOf
   */
  drawNetwork(moment, standingOf) {
    const { run, layout, members } = this;
    const faults = run.faultsAt(moment);
    const nodes = members.currentAt(moment);
    const servers = [...nodes, ...layout.services];
    /** @param {number[]} some */
    const namesOf = some => some.filter(node => nodes.includes(node)).map(node => run.name(node));
    const cutOffFrames = layout.frames.filter(({ group }) => areCutOff(namesOf(group.nodes), namesOf(nodes), faults));
    /** @type {(from: number, to: number) => boolean} */
    const isCut = (from, to) => faults.some(fault => cutsLink(fault, run.name(from), run.name(to)));
    /**
     * A link between two groups is drawn only if it is cut, and no frame shows that.
     * @param {{a: number, b: number}} link
     */
    const isWorthDrawing = ({ a, b }) => layout.ringOf(a).includes(b) || layout.services.includes(b)
      || (isCut(a, b) || isCut(b, a)) && !cutOffFrames.some(({ group }) => group.nodes.includes(a) || group.nodes.includes(b));
    const links = nodes.flatMap((a, position) => servers.slice(position + 1).map(b => ({ a, b }))).filter(isWorthDrawing);
    const cuts = links.filter(({ a, b }) => isCut(a, b) || isCut(b, a));
    const used = links.filter(({ a, b }) => this.usedLinks.has(this.#linkId(a, b)));
    const drawn = [layout.isShaped ? used : [...new Set([...used, ...cuts])], used, cuts].find(some => some.length <= MAX_DRAWN_LINKS) ?? [];
    /** @param {number} node */
    const isInMinority = node => {
      const ring = layout.ringOf(node).filter(other => nodes.includes(other));
      return ring.includes(node) && 2 * ring.filter(other => isCut(other, node)).length >= ring.length;
    };

    setChildren(this.#network,
      drawn.map(link => mapLine(layout.spot(link.a), layout.spot(link.b), cuts.includes(link) ? "wire severed" : "wire")),
      layout.frames.map(frame => this.#frame(frame, moment, cutOffFrames.includes(frame))),
      nodes.map(node => this.#clients(node)),
      layout.services.map(service => this.#service(service)),
      layout.nodes.map(node => this.#node(node, members.conditionAt(node, moment), standingOf(node), isInMinority(node))));
  }

  /**
   * @param {ClusterLayout["frames"][number]} frame
   * @param {number} moment
   * @param {boolean} isCutOff
   */
  #frame({ group, top, bottom }, moment, isCutOff) {
    const halfWidth = MAP_WIDTH / 2 - 2;
    const x = FRAME_GAP - halfWidth;
    const title = abbreviate(`group ${group.name}`, FRAME_CAPTION_LENGTH / 2);
    const caption = abbreviate(this.members.groupCaptionAt(group, moment), FRAME_CAPTION_LENGTH - title.length);
    return group.name !== "" && svgElement("g", { class: isCutOff ? "group cut-off" : "group", "data-group": group.name },
      svgElement("rect", { x: -halfWidth, y: top, width: 2 * halfWidth, height: bottom - top, rx: 8 }),
      svgElement("text", { x, y: top + 14, class: "haloed" },
        svgElement("tspan", { class: "group-name" }, title),
        svgElement("tspan", { dx: FRAME_GAP, class: "group-caption" }, caption)),
      isCutOff && svgElement("text", { x, y: top + 32, class: "group-condition" }, "cut off"));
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
    const maxX = (MAP_WIDTH - CLIENT_LABEL_WIDTH) / 2;
    return svgElement("g", { class: "clients" },
      mapLine(spot, this.layout.spot(node), "wire"),
      svgElement("rect", { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius, rx: 2 }),
      this.layout.isRoomy && !this.layout.isFramed
        && svgElement("text", { x: clamp(x, -maxX, maxX), y: y + (y > 0 ? 18 : -18) }, "client"));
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
   * @param {Standing} standing
   * @param {boolean} isInMinority
   */
  #node(node, condition, { role, term, valueHue }, isInMinority) {
    const { x, y, radius } = this.layout.spot(node);
    const name = this.run.name(node);
    const circle = svgElement("circle", { cx: x, cy: y, r: radius });
    const rank = this.roles.indexOf(role);
    const roleHue = rank >= 0 ? ROLE_HUES[rank % ROLE_HUES.length] : NONE;
    // In a crowd, the rows of fields are too many to show how far a value has spread.
    const hue = this.layout.isRoomy || this.roles.length > 0 ? roleHue : valueHue;
    const status = this.layout.isRoomy ? condition || abbreviate(role.toLowerCase(), 16) : "";
    const lines = [
      { text: abbreviate(name, 6), kind: "server-name" },
      { text: status, kind: "status" },
      { text: this.layout.isRoomy && condition !== "down" && term && abbreviate(`term ${term}`, 10), kind: "term" },
    ].filter(line => line.text);
    const trouble = condition === "retired" ? "retired" : "troubled";
    const classes = ["server", condition && trouble, condition === "down" && "down", isInMinority && "cut-off"];
    return condition !== "absent" && svgElement("g", { class: classes.filter(Boolean).join(" "), "data-node": name },
      hue === NONE ? circle : withHue(circle, hue),
      lines.map(({ text, kind }, line) =>
        svgElement("text", { x, y: y + NODE_LINE_PITCH * (line - (lines.length - 1) / 2) - 1, class: kind }, text)));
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
    /** @type {Map<string, number>} how many messages are halfway along each link */
    const queues = new Map();
    const points = drawn.map(({ id, progress }) => {
      const { from, to } = this.run.messages[id];
      const shownProgress = this.#reducedMotion.matches ? HALFWAY : progress;
      let ahead = 0;
      if (shownProgress === HALFWAY) {
        const link = `${from} ${to}`;
        ahead = queues.get(link) ?? 0;
        queues.set(link, ahead + 1);
      }
      return pointBetween(this.layout.spot(from, to), this.layout.spot(to, from), Math.max(0, shownProgress - ahead * QUEUE_PITCH));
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
      ...layout.frames.map(({ top }) => ({ x: 0, y: top + FRAME_CAPTION_HEIGHT / 2, width: MAP_WIDTH, height: FRAME_CAPTION_HEIGHT })),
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
