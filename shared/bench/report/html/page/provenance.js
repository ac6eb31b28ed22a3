// The panel that shows where a value came from. Provenance.java describes its data.

const MAX_COPIES_SHOWN = 12;
const STEP_VERBS = {
  WRITE: "stored", REMOVAL: "removed", READ: "read", SENT: "sent", RECEIVED: "received", RETURN: "returned",
  BRANCH: "found that", EXCEPTION: "threw", OPERATOR: "computed", RESULT: "got", CONSTANT: "used",
};

class ProvenancePanel {
  #history = [];
  #opener = null;

  constructor(explorer) {
    this.explorer = explorer;
    this.run = explorer.run;
    this.data = explorer.run.data.provenance;
    this.states = new NodeStates(explorer.run);
    this.panel = byId("provenance");
    document.body.classList.add("recorded");
    document.addEventListener("click", event => this.#open(event.target.closest("[data-field]")), { capture: true });
    this.panel.addEventListener("keydown", event => {
      if (event.key === "Escape") {
        this.#close();
      }
    });
  }

  #step(index) {
    const [kind, label, value, node, place, event, source, operands, parts, control] = this.data.steps[index];
    const { texts } = this.run;
    return { kind, label: texts[label], value: texts[value], node, place, event, source, operands, parts, control };
  }

  #open(field) {
    if (field) {
      this.#opener = document.activeElement;
      this.#history = [];
      this.#visit("message" in field.dataset ? this.#ofMessage(field.dataset) : this.#ofState(field.dataset));
    }
  }

  #close() {
    this.panel.hidden = true;
    this.#opener?.focus({ preventScroll: true });
  }

  /** The type and the ids stand for the whole message. */
  #ofMessage({ message, field }) {
    const body = this.data.bodies[message] ?? NONE;
    const fields = body === NONE ? [] : this.#step(body).parts;
    return fields.find(part => part !== NONE && this.#step(part).label === field) ?? body;
  }

  /** Several events can share a time, and then the selected one decides. */
  #ofState({ node, field, time }) {
    const { run, explorer } = this;
    const latest = firstIndex(run.events.length, index => run.time(index) > Number(time)) - 1;
    const moment = run.time(explorer.selected) === Number(time) ? explorer.selected : latest;
    const state = this.states.at(run.endpoints.findIndex(endpoint => endpoint.name === node), moment);
    const changed = state?.get(run.texts.indexOf(field))?.changed;
    const isCause = ([, name, event]) => event === changed && (changed !== NONE || name === field);
    return this.data.writes.findLast(isCause)?.at(-1) ?? NONE;
  }

  #visit(index) {
    this.#history.push(index);
    const copies = [index];
    while (copies.at(-1) !== NONE && copies.length < MAX_COPIES_SHOWN && this.#step(copies.at(-1)).source.length > 0) {
      copies.push(this.#step(copies.at(-1)).source[0]);
    }
    setChildren(this.panel,
      element("div", { class: "title" },
        element("h2", {}, "Where it came from, latest step first"),
        this.#history.length > 1 && button("Back", () => this.#visit(this.#history.splice(-2)[0])),
        button("Close", () => this.#close())),
      element("ol", {}, copies.map((copy, position) =>
        element("li", {}, this.#describe(copy, position === 0, position === copies.length - 1)))));
    this.panel.hidden = false;
    this.panel.scrollTop = 0;
    this.panel.focus({ preventScroll: true });
  }

  #describe(index, isFirst, isLast) {
    if (index === NONE) {
      return "This page has no step for it: no line set the value, or the run has too many steps to include them all.";
    }
    const { run } = this;
    const step = this.#step(index);
    const place = run.data.places[step.place];
    const message = step.kind === "SENT" && run.messageOf(step.event);
    const isChange = step.kind === "WRITE" || step.kind === "REMOVAL";
    return [
      element("div", {},
        element("b", {}, step.node || "The constructor"), ` ${STEP_VERBS[step.kind] ?? "had"} `,
        element("code", {}, stepText(step)),
        message && ` to ${run.name(message.to)} in ${run.texts[message.type]}`, " ",
        step.node !== "" && step.event !== NONE && linkButton("show", () => this.explorer.select(step.event))),
      place !== undefined && run.data.sources[0]?.file !== place.file && element("div", { class: "help" }, place.file),
      place !== undefined && quoteSource(run, place, 0),
      isFirst && this.#links(isChange ? "In it, or beside it:" : "Parts:", step.parts,
        part => part.value ?? part.label),
      this.#links("Operands:", step.operands, stepText),
      this.#links("Ran because of:", step.control,
        cause => cause.kind === "SENT" ? `${cause.node}'s ${cause.label}` : cause.label),
      isLast && this.#links("Earlier:", step.source, stepText),
    ];
  }

  #links(heading, indexes, label) {
    const link = index => index === NONE
      ? element("span", {}, "(not included)")
      : linkButton(abbreviate(label(this.#step(index)), SUMMARY_LENGTH), () => this.#visit(index));
    return indexes.length > 0 && element("div", { class: "links" }, element("span", {}, heading), indexes.map(link));
  }
}

function stepText({ label, value }) {
  return value === undefined || value === label ? label : `${label}: ${value}`;
}
