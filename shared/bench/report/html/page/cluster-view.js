// The cluster view, which the report, the book and play share. It knows nothing about any stage.

/** The events that start something. Those that follow them in the same instant are their effects. */
const CAUSES = new Set(["INVOKE", "RECEIVE", "DROP", "TIMER", "FAULT_BEGIN", "FAULT_END", "THROW"]);

class ClusterView {
  player = new Player();
  #picture = element("div", { class: "cluster-picture" });
  #rows = element("div", { class: "node-rows", tabindex: 0, role: "group", "aria-label": "The nodes' fields" });
  #choices = element("div");
  #chooser = element("details", { class: "field-chooser" }, element("summary", {}, "Choose fields"), this.#choices);
  #faults = element("p", { class: "cluster-faults" });
  #latest = element("p", { class: "cluster-latest", role: "status" });
  /** @type {{run: Run, map: ClusterMap, fields: ClusterFields, mainFields: string[]} | null} */
  #shown = null;
  #chosenFields;
  #drawnEvent = NONE;

  /**
   * @param {object} options
   * @param {string} options.label names the view for a screen reader
   * @param {string[]} [options.fields] the fields to show, each with its entries and parts
   */
  constructor({ label, fields }) {
    this.#chosenFields = fields;
    this.element = element("div", { class: "cluster", role: "group", "aria-label": label },
      playerControls(this.player),
      this.#latest,
      element("div", { class: "cluster-body" },
        element("div", {}, this.#picture, this.#faults),
        element("div", {}, this.#rows, this.#chooser)));
    this.player.addEventListener("move", () => this.#draw());
  }

  /**
   * Shows a run, which must have an event, in place of any earlier one.
   * @param {Run} run
   * @param {TimeRange} range
   */
  show(run, range = {}) {
    const { all, main } = surveyFields(run);
    this.#shown = { run, map: new ClusterMap(run), fields: new ClusterFields(run), mainFields: main };
    this.#drawnEvent = NONE;
    setChildren(this.#picture, this.#shown.map.element);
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

  #draw() {
    if (!this.#shown) {
      return;
    }
    const { run, map, fields, mainFields } = this.#shown;
    const { index, isPlaying } = this.player;
    this.#latest.setAttribute("aria-live", isPlaying ? "off" : "polite");
    map.drawMessages(flightsAt(run, this.player));
    if (index !== this.#drawnEvent) {
      this.#drawnEvent = index;
      const faults = run.faultsAt(index);
      map.drawNetwork(faults, node => fields.roleOf(node, index));
      setChildren(this.#rows, fields.rows(this.player, this.#chosenFields ?? mainFields));
      const cause = latestCause(run, index);
      const thrown = run.isException(cause) ? [describeEvent(run, cause)] : [];
      announce(this.#faults, [...faults.map(fault => fault.description), ...thrown].join("; "));
      announce(this.#latest, describeEvent(run, cause));
    }
  }
}

/**
 * @param {Run} run
 * @param {number} moment
 */
function latestCause(run, moment) {
  for (let index = moment; index >= 0 && run.time(index) === run.time(moment); index--) {
    if (CAUSES.has(run.events[index].kind)) {
      return index;
    }
  }
  return moment;
}
