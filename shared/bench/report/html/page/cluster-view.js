// The cluster view, which the report, the book and play share. It knows nothing about any stage.

/** The events that start something. Those that follow them in the same instant are their effects. */
const CAUSES = new Set(["INVOKE", "RECEIVE", "DROP", "TIMER", "FAULT_BEGIN", "FAULT_END", "THROW"]);

class ClusterView {
  player = new Player();
  #picture = element("div", { class: "cluster-picture" }, svgElement("svg"));
  #card = new MessageCard();
  #logs = element("div", { class: "log-tables" });
  #rows = element("div", { class: "node-rows", tabindex: 0, role: "group", "aria-label": "The nodes' fields" });
  #choices = element("div");
  #chooser = element("details", { class: "field-chooser" }, element("summary", {}, "Choose fields"), this.#choices);
  #faults = element("p", { class: "cluster-faults" });
  #latest = element("p", { class: "cluster-latest", role: "status" });
  /** @type {{run: Run, map: ClusterMap, fields: ClusterFields, mainFields: string[]} | null} */
  #shown = null;
  #chosenFields;
  #timers;
  #nodeButtons;
  /** The message that the user has pointed at. The card keeps it for as long as it is in the picture. */
  #pointedMessage = NONE;
  #drawnEvent = NONE;

  /**
   * @param {object} options
   * @param {string} options.label names the view for a screen reader
   * @param {string[]} [options.fields] the fields to show, each with its entries and parts
   * @param {TimerListener} [options.onFireTimer] turns the timers into buttons
   * @param {NodeListener} [options.onPressNode] turns the nodes into buttons
   * @param {boolean} [options.isStill] shows only the picture and the fields, for a page that sets the time itself
   */
  constructor({ label, fields, onFireTimer, onPressNode, isStill }) {
    this.#nodeButtons = onPressNode && new NodeButtons(onPressNode);
    this.#timers = new ClusterTimers(onFireTimer);
    this.#chosenFields = fields;
    this.element = element("div", { class: isStill ? "cluster still" : "cluster", role: "group", "aria-label": label },
      playerControls(this.player),
      this.#latest,
      element("div", { class: "cluster-body" },
        element("div", {}, this.#picture, this.#faults, this.#card.element),
        element("div", { class: "cluster-state" }, this.#logs, this.#rows, this.#chooser, this.#timers.element)));
    this.#picture.append(this.#nodeButtons?.element ?? "");
    this.player.addEventListener("move", () => this.#draw());
    this.#picture.addEventListener("pointermove", event => this.#point(event));
    this.#picture.addEventListener("pointerdown", event => this.#point(event));
  }

  /**
   * Shows a run, which must have an event, in place of any earlier one.
   * @param {Run} run
   * @param {TimeRange} range
   * @param {string[] | null} mainFields those to show beside the field `log`, if the caller knows which matter
   */
  show(run, range = {}, mainFields = null) {
    const { all, main } = surveyFields(run);
    if (mainFields) {
      this.#chosenFields ??= [...main.filter(name => isLogList(name) && isWithin(name, "log")), ...mainFields];
    }
    const members = new ClusterMembers(run);
    this.#shown = { run, map: new ClusterMap(members), fields: new ClusterFields(members), mainFields: main };
    this.#drawnEvent = NONE;
    this.#pointedMessage = NONE;
    this.#timers.load(members);
    this.#picture.children[0].replaceWith(this.#shown.map.element);
    this.#picture.style.setProperty("--aspect", String(MAP_WIDTH / this.#shown.map.layout.extent.height));
    this.#offerFields(all, this.#chosenFields ?? main);
    this.player.load(run, range);
  }

  /**
   * @param {string[]} all
   * @param {string[]} chosen
   */
  #offerFields(all, chosen) {
    const boxes = all.map(value => element("input", { type: "checkbox", value }));
    for (const box of boxes) {
      box.checked = chosen.some(name => isWithin(box.value, declaredName(name)));
      box.addEventListener("change", () => {
        this.#chosenFields = boxes.filter(each => each.checked).map(each => each.value);
        this.#drawnEvent = NONE;
        this.#draw();
      });
    }
    setChildren(this.#choices, boxes.map(box => element("label", {}, box, box.value)));
    this.#chooser.hidden = all.length < 2;
  }

  /** @param {PointerEvent} event */
  #point({ target, type }) {
    const flight = target instanceof Element ? target.closest(".flight") : null;
    if (flight && this.#shown) {
      this.#pointedMessage = Number(flight.getAttribute("data-message"));
      this.#card.show(this.#shown.run, this.#pointedMessage);
      if (type === "pointerdown") {
        this.player.pause();
      }
    }
  }

  #draw() {
    if (!this.#shown) {
      return;
    }
    const { run, map, fields, mainFields } = this.#shown;
    const { index, time, isPlaying } = this.player;
    this.#latest.setAttribute("aria-live", isPlaying ? "off" : "polite");
    const flights = flightsAt(run, this.player);
    const timers = timersAt(run, time);
    map.drawMessages(flights);
    map.drawTimers(timers, time);
    this.#timers.draw(run, timers, time);
    if (index !== this.#drawnEvent) {
      this.#drawnEvent = index;
      const faults = run.faultsAt(index);
      const chosen = this.#chosenFields ?? mainFields;
      this.#timers.showOnly(map.members.currentAt(index).map(node => run.name(node)));
      map.drawNetwork(index, node => fields.standingOf(node, index, chosen));
      this.#nodeButtons?.place(map, index);
      const { tables, rows } = fields.draw(this.player, chosen, !this.#chosenFields);
      setChildren(this.#logs, tables);
      setChildren(this.#rows, rows);
      const cause = latestCause(run, index);
      const thrown = run.isException(cause) ? [describeEvent(run, cause)] : [];
      announce(this.#faults, [...faults.map(fault => fault.description), ...thrown].join("; "));
      announce(this.#latest, describeEvent(run, cause));
      if (!flights.some(flight => flight.id === this.#pointedMessage)) {
        this.#pointedMessage = NONE;
        this.#card.show(run, run.messageOf(cause) ? run.events[cause].subject : NONE);
      }
    }
  }
}

/** @typedef {(node: string, pressed: HTMLElement) => void} NodeListener */

/** Lays a button over each node. The map is redrawn at every event, but the buttons stay, and so does the focus. */
class NodeButtons {
  element = element("div");
  /** @type {Map<string, HTMLElement>} */
  #buttons = new Map();

  /** @param {NodeListener} onPress */
  constructor(onPress) {
    this.onPress = onPress;
  }

  /**
   * @param {ClusterMap} map
   * @param {number} moment
   */
  place({ run, members, layout }, moment) {
    const { top, height } = layout.extent;
    const spots = new Map(members.currentAt(moment).map(node => [run.name(node), layout.spot(node)]));
    spots.forEach(({ x, y, radius }, name) => {
      Object.assign((this.#buttons.get(name) ?? this.#add(name)).style, {
        left: `${50 + 100 * x / MAP_WIDTH}%`,
        top: `${100 * (y - top) / height}%`,
        width: `${200 * radius / MAP_WIDTH}%`,
      });
    });
    this.#buttons.forEach((each, name) => each.toggleAttribute("hidden", !spots.has(name)));
  }

  /** @param {string} name */
  #add(name) {
    const added = button("", () => this.onPress(name, added), { class: "node-button", "aria-label": `Act on ${name}` });
    this.#buttons.set(name, added);
    this.element.append(added);
    return added;
  }
}

/**
 * @param {Run} run
 * @param {number} moment
 */
function latestCause(run, moment) {
  for (let index = moment; index >= 0 && run.time(index) === run.time(moment); index--) {
    const { kind, subject } = run.events[index];
    const endsInstantFault = kind === "FAULT_END" && run.time(run.span(run.faults[subject])[0]) === run.time(index);
    if (CAUSES.has(kind) && !endsInstantFault) {
      return index;
    }
  }
  return moment;
}
