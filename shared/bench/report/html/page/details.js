// The panel that shows the selected event: its message, source line, node state and causal past.

const SOURCE_CONTEXT_LINES = 3;
const MAX_FIELDS_SHOWN = 25;
const MAX_FRONTIER_SHOWN = 8;

class Details {
  constructor(explorer) {
    this.explorer = explorer;
    this.states = new NodeStates(explorer.run);
    this.run = explorer.run;
    this.panel = byId("details");
    this.panel.tabIndex = -1;
    explorer.on("select", () => this.#show(explorer.selected));
  }

  #show(index) {
    const { run } = this;
    const hadFocus = this.panel.contains(document.activeElement);
    const message = run.messageOf(index);
    setChildren(this.panel,
      element("h3", {}, this.#title(index), run.isCulprit(index) && element("span", { class: "badge" }, "culprit")),
      message ? this.#message(message, run.events[index].subject) : this.#otherEvent(index),
      this.#source(message ? message.sent : index),
      this.#nodesOf(index).map(node => this.#state(node, index)),
      this.#causalPast());
    if (hadFocus) {
      this.panel.focus({ preventScroll: true });
    }
  }

  #title(index) {
    const { run } = this;
    const message = run.messageOf(index);
    if (!message) {
      return abbreviate(describeEvent(run, index), SUMMARY_LENGTH);
    }
    const type = abbreviate(run.texts[message.type], SUMMARY_LENGTH);
    return `Message #${run.events[index].subject}: ${type}, ${run.name(message.from)} → ${run.name(message.to)}`;
  }

  #link(label, index) {
    return linkButton(label, () => this.explorer.select(index));
  }

  #message(message, id) {
    const { run } = this;
    const sentAt = run.time(message.sent);
    const fate = end => run.events[end].kind === "DROP" ? "Dropped" : "Received";
    const related = (label, other) => other !== NONE && this.#link(label, run.messages[other].sent);
    return [
      element("div", { class: "links" },
        this.#link(`Sent at ${formatTime(sentAt)}`, message.sent),
        message.ends.map(end => this.#link(`${fate(end)} ${formatDuration(run.time(end) - sentAt)} later`, end)),
        related("Its request", message.request),
        related("Its reply", message.reply)),
      message.ends.length === 0 && element("p", {}, "The trace has no delivery of this message."),
      message.fault !== NONE && element("p", {}, `Fault: ${run.texts[message.fault]}`),
      element("div", { class: "code fields", id: "body" },
        jsonFields(run.texts[message.body]).map(([name, value]) =>
          fieldRow(name, value, false, messageFieldAttributes(id, unquote(name))))),
    ];
  }

  #otherEvent(index) {
    const { run } = this;
    const { kind, subject, time } = run.events[index];
    const operation = run.operationOf(index);
    if (!operation) {
      const hasText = kind === "LOG" || kind === "THROW";
      return [
        element("p", {}, `At ${formatTime(time)}.`),
        hasText && element("pre", { class: "code" }, longText(run.texts[subject])),
      ];
    }
    const invokedAt = run.time(operation.invoked);
    const latency = operation.completed === NONE ? null : formatDuration(run.time(operation.completed) - invokedAt);
    return [
      element("div", { class: "links" },
        this.#link(`Invoked at ${formatTime(invokedAt)}`, operation.invoked),
        latency && this.#link(`Completed ${latency} later`, operation.completed)),
      element("div", { class: "code fields" },
        fieldRow("operation", run.texts[operation.call], false),
        fieldRow("result", describeOutcome(run, operation), false)),
    ];
  }

  #source(index) {
    const { place } = this.run.events[index];
    if (place === NONE) {
      return null;
    }
    const { file, line } = this.run.data.places[place];
    const message = this.run.messageOf(index);
    const relation = message?.request === NONE ? "Sent by" : "Last line before the reply:";
    return [
      element("h3", {}, `${message ? relation : "At"} ${file}:${line}`),
      quoteSource(this.run, { file, line }, SOURCE_CONTEXT_LINES),
    ];
  }

  /** Returns the nodes and services whose state matters for an event, if the run has any state. */
  #nodesOf(index) {
    const message = this.run.messageOf(index);
    const endpoints = message ? [message.from, message.to] : [this.run.events[index].endpoint];
    const isServer = endpoint => endpoint !== NONE && this.run.endpoints[endpoint].role !== "client";
    return this.run.changes.length === 0 ? [] : [...new Set(endpoints)].filter(isServer);
  }

  #state(node, index) {
    const { run } = this;
    const heading = element("h3", {}, `State of ${run.name(node)} at ${formatTime(run.time(index))}`);
    const state = this.states.at(node, index);
    if (state === null || state.size === 0) {
      const reason = state ? "No field has a value." : "The state was too large to record.";
      return [heading, element("p", { class: "help" }, reason)];
    }
    const newestFirst = [...state].sort(([, a], [, b]) => b.changed - a.changed);
    const rows = fields => fields.map(([name, { elements, isCollection, changed }]) => {
      const value = elements.map(text => run.texts[text]).join(", ");
      const attributes = stateFieldAttributes(run.name(node), run.texts[name], run.time(index));
      return fieldRow(run.texts[name], isCollection ? `[${value}]` : value, changed === index, attributes);
    });
    const list = element("div", { class: "code fields state", tabindex: -1 },
      rows(newestFirst.slice(0, MAX_FIELDS_SHOWN)));
    if (newestFirst.length > MAX_FIELDS_SHOWN) {
      list.append(linkButton(`Show all ${formatCount(newestFirst.length)} entries`, () => {
        setChildren(list, rows(newestFirst));
        list.focus({ preventScroll: true });
      }));
    }
    return [heading, list];
  }

  #causalPast() {
    const { run, explorer } = this;
    const { past } = explorer;
    if (past.size === 0 || run.messages.length === 0) {
      return null;
    }
    const here = run.events[past.origin].endpoint;
    const others = run.endpointsWith("node", "service").filter(server => server !== here);
    const heard = others.filter(server => past.frontier[server] !== NONE)
      .sort((a, b) => past.frontier[b] - past.frontier[a]);
    const unheard = others.filter(server => past.frontier[server] === NONE).map(server => run.name(server));
    const latest = server => element("div", {},
      this.#link(`${run.name(server)} at ${formatTime(run.time(past.frontier[server]))}`, past.frontier[server]),
      ` ${abbreviate(describeMessage(run, run.messageOf(past.frontier[server])), 2 * LABEL_LENGTH)}`);
    return [
      element("h3", {}, "Causal past"),
      element("p", { id: "past-size" }, `${counted(past.size, "event")} could have influenced this one. `,
        linkButton("Show only those", () => explorer.setFilter({ ...NO_FILTER, past }))),
      heard.length > 0 && element("p", { class: "help" }, "The latest message of each other server among them:"),
      heard.slice(0, MAX_FRONTIER_SHOWN).map(latest),
      heard.length > MAX_FRONTIER_SHOWN && element("div", {}, `and ${heard.length - MAX_FRONTIER_SHOWN} more`),
      unheard.length > 0 && element("p", {}, `Nothing from ${unheard.join(", ")} had reached ${run.name(here)}.`),
    ];
  }
}

function fieldRow(name, value, isMarked, attributes = {}) {
  const isTraceable = "data-field" in attributes && document.body.classList.contains("recorded");
  return element("div", { class: isMarked ? "marked" : "", ...attributes },
    isTraceable
      ? element("button", { type: "button", class: "link name", title: "Where did this value come from?" }, name)
      : element("span", { class: "name" }, longText(name)),
    ": ", longText(value));
}
