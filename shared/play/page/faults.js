// The buttons that break and repair nodes and links.

/** @param {Session} session */
function setUpFaults(session) {
  const nodes = element("ul", { class: "rows" });
  const from = element("select", { "aria-label": "One end of the link" });
  const to = element("select", { "aria-label": "The other end of the link" });
  /** @param {string} type */
  const actOnLink = type => session.act({ type, node: from.value, others: [to.value] });
  const links = element("div", { class: "controls" },
    from,
    to,
    button("Cut", () => actOnLink("Cut")),
    button("Heal", () => actOnLink("Heal")),
    button("Heal all", () => session.act({ type: "HealAll" })));
  const partition = partitionForm(session);
  byId("faults").append(nodes, partition, links);

  /** @type {ReturnType<typeof nodeSwitches>[]} */
  let rows = [];
  session.onMoment(run => {
    const names = namesWith(run, "node");
    const hasNewNodes = offer(from, names);
    const hasNewServers = offer(to, namesWith(run, "node", "service"));
    if (hasNewNodes) {
      rows = names.map(node => nodeSwitches(session, node, names.filter(other => other !== node)));
      setChildren(nodes, rows.map(row => row.element));
      partition.hidden = names.length < 3;
    }
    if (hasNewServers) {
      to.selectedIndex = 1;
      links.hidden = to.options.length < 2;
    }
    const faults = run.faultsAt(session.player.index);
    rows.forEach(row => row.update(faults));
  });
}

/** @param {Session} session */
function partitionForm(session) {
  const groups = element("input", { type: "text", value: "n0 n1", "aria-label": "Groups of nodes", autocapitalize: "none" });
  const form = element("form", {},
    element("div", { class: "controls" }, groups, element("button", {}, "Partition")),
    element("p", { class: "help" }, "Separates these nodes from the rest. Put | between several groups."));
  form.addEventListener("submit", event => {
    event.preventDefault();
    session.act({ type: "Partition", groups: groups.value });
  });
  return form;
}

/**
 * Returns a node's buttons. Each begins a fault, or ends it while it is active.
 * @param {Session} session
 * @param {string} node
 * @param {string[]} others
 */
function nodeSwitches(session, node, others) {
  /** @type {Record<string, PlayCommand>} */
  const linkCommands = { Isolate: { type: "Cut", node, others }, Reconnect: { type: "Heal", node, others } };
  const buttons = (others.length > 0 ? ["Crash", "Pause", "Isolate"] : ["Crash", "Pause"]).map(label => {
    const control = element("button", { type: "button" }, label);
    control.addEventListener("click", () =>
      session.act(linkCommands[control.textContent] ?? { type: control.textContent, node }));
    return control;
  });

  /** @param {RunFault[]} faults */
  const update = faults => {
    const own = faults.filter(fault => fault.nodes.includes(node));
    const labels = [
      own.some(fault => fault.erasesState) ? "Restart" : "Crash",
      own.some(fault => fault.kind === "pause") ? "Resume" : "Pause",
      others.every(other => faults.some(fault => cutsLink(fault, other, node))) ? "Reconnect" : "Isolate",
    ];
    buttons.forEach((control, position) => {
      announce(control, labels[position]);
      control.setAttribute("aria-label", `${labels[position]} ${node}`);
    });
  };
  return { element: element("li", { "data-node": node }, element("b", {}, node), buttons), update };
}
