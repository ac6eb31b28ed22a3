// The form for a client's request, the switch for the background load, and what came back.

const MAX_REPLY_LENGTH = 320;
const MAX_REPLIES_SHOWN = 50;
const NO_BREAK_SPACE = "\u00a0";

/** @param {Session} session */
function setUpRequests(session) {
  const operation = element("select", { "aria-label": "Operation" });
  const node = element("select", { "aria-label": "Node that gets the request" });
  const client = element("select", { "aria-label": "Client of that node", title: "A client makes one request at a time." });
  const value = new RequestValue();
  const load = element("input", { type: "checkbox" });
  const form = element("form", {},
    element("div", { class: "controls" }, operation, "at", node, element("label", {}, load, " Background load")),
    element("div", { class: "controls" }, client, value.element, element("button", { class: "primary" }, "Send")));
  byId("requests").append(form);

  const example = () => session.state?.examples.find(each => each.operation === operation.value)?.value ?? "";
  const prefill = () => value.prefill(example(), Boolean(session.state?.serviceFields));
  operation.addEventListener("change", prefill);
  form.addEventListener("submit", async event => {
    event.preventDefault();
    const before = session.state;
    await session.act({
      type: "Request",
      node: node.value,
      client: client.selectedIndex,
      operation: operation.value,
      value: value.json,
    });
    if (session.state !== before) {
      prefill();
    }
  });
  load.addEventListener("change", () => session.act({ type: "Load", on: load.checked }));

  session.onMoment((run, state) => {
    const members = new ClusterMembers(run);
    offer(node, run.endpointsWith("node").filter(each => !members.wasAdded(each)).map(each => run.name(each)));
    offer(client, Array.from({ length: state.clientsPerNode }, (_, index) => `client ${index + 1}`));
    client.hidden = state.clientsPerNode < 2;
    const isNew = offer(operation, state.examples.map(example => example.operation));
    if (isNew || !value.hasFieldsOf(example())) {
      prefill();
    }
    load.checked = state.actions.findLast(action => action.time <= session.player.time)?.load ?? false;
  });
}

/** @param {Session} session */
function setUpReplies(session) {
  const list = element("ol", { id: "replies", class: "rows", tabindex: 0, "aria-label": "Replies and logs, the newest first" });
  byId("requests").append(list);
  session.onMoment(run => {
    const rows = [];
    for (let index = session.player.index; index >= 0 && rows.length < MAX_REPLIES_SHOWN; index--) {
      const text = describeResult(run, index, session.player.index);
      if (text) {
        rows.push(element("li", { class: run.isException(index) ? "thrown" : "" },
          element("span", { class: "when" }, formatTime(run.time(index))),
          element("span", { class: "text" }, text)));
      }
    }
    setChildren(list, rows);
  });
}

/**
 * Describes an operation that is waiting or complete, an exception or a node's own log line. Returns "" for any other event.
 * @param {Run} run
 * @param {number} index
 * @param {number} moment the cursor's event
 */
function describeResult(run, index, moment) {
  const { kind, endpoint, subject } = run.events[index];
  if (kind === "INVOKE") {
    const { call, completed } = run.operations[subject];
    const waiting = `${run.name(endpoint)} is waiting for ${abbreviate(run.texts[call], MAX_REPLY_LENGTH)}`;
    return completed === NONE || completed > moment ? waiting : "";
  }
  if (kind === "COMPLETE") {
    const operation = run.operations[subject];
    const request = run.messages.findLast(message => message.from === endpoint && message.sent < index);
    const call = operation.outcome === "ok" ? "" : `${run.texts[operation.call]}, `;
    const asksForNothing = request && run.texts[request.type] === "poll" && run.texts[request.body].includes('"offsets":{}');
    const advice = asksForNothing ? ". This client has no keys, so send assign first." : "";
    // A verdict may name an operation by the millisecond in which it began.
    const began = formatTime(run.time(operation.invoked), MICROS_PER_MILLI).replace(" ", NO_BREAK_SPACE);
    const outcome = abbreviate(`${call}${describeOutcome(run, operation)}`, MAX_REPLY_LENGTH);
    return `${run.name(request?.to ?? endpoint)} → ${run.name(endpoint)}: ${outcome} (requested at ${began})${advice}`;
  }
  const isOwnLog = kind === "LOG" && !/^(declares "|has synced its disk$)/.test(run.texts[subject]);
  return run.isException(index) || isOwnLog ? abbreviate(describeEvent(run, index), MAX_REPLY_LENGTH) : "";
}
