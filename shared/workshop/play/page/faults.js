// The controls that break and repair nodes, groups and links.

/** @param {Session} session */
function setUpFaults(session) {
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
  byId("faults").append(
    element("div", { class: "controls" },
      element("span", { class: "help" }, "Click a node to act on it."),
      button("Add a node", () => session.act({ type: "Add" }))),
    links,
    partition);

  session.onMoment(run => {
    const names = new ClusterMembers(run).currentAt(session.player.index).map(node => run.name(node));
    offer(from, names);
    partition.hidden = names.length < 3;
    const hasNewServers = offer(to, [...names, ...namesWith(run, "service")]);
    if (hasNewServers) {
      to.selectedIndex = 1;
      links.hidden = to.options.length < 2;
    }
  });
}

/** @param {Session} session */
function partitionForm(session) {
  const groups = element("input", { type: "text", value: "n0 n1", "aria-label": "Groups of nodes", autocapitalize: "none" });
  const form = element("form", {},
    element("div", { class: "controls" }, groups, element("button", {}, "Partition")),
    element("p", { class: "help" }, "Cuts these off. Put | between several groups."));
  form.addEventListener("submit", event => {
    event.preventDefault();
    session.act({ type: "Partition", groups: groups.value });
  });
  return form;
}

/**
 * Opens a node's menu below its circle. Escape closes it, and so does a click elsewhere.
 * @param {Session} session
 * @param {string} node
 * @param {HTMLElement} circle
 */
function openNodeMenu(session, node, circle) {
  const menu = byId("node-menu");
  const buttons = nodeCommands(session, node).map(([label, command]) => button(label, () => {
    menu.hidePopover();
    session.act(command);
  }));
  setChildren(menu, buttons);
  menu.showPopover();
  const { left, bottom } = circle.getBoundingClientRect();
  menu.style.left = `${scrollX + clamp(left, 0, document.documentElement.clientWidth - menu.offsetWidth)}px`;
  menu.style.top = `${scrollY + clamp(bottom, 0, innerHeight - menu.offsetHeight)}px`;
  buttons[0]?.focus();
}

/**
 * Returns what can happen to a node now, with a label for each. A fault that is active can be ended.
 * @param {Session} session
 * @param {string} node
 * @returns {[string, PlayCommand][]}
 */
function nodeCommands({ run, player }, node) {
  if (!run) {
    return [];
  }
  const members = new ClusterMembers(run);
  const all = members.currentAt(player.index).map(each => run.name(each));
  const others = all.filter(other => other !== node);
  const faults = run.faultsAt(player.index);
  const own = faults.filter(fault => fault.nodes.includes(node));
  const crash = own.some(fault => fault.erasesState) ? "Restart" : "Crash";
  const pause = own.some(fault => fault.kind === "pause") ? "Resume" : "Pause";

  /** @type {[string, PlayCommand][]} */
  const commands = [[`${crash} ${node}`, { type: crash, node }], [`${pause} ${node}`, { type: pause, node }]];
  if (others.length > 0) {
    const [label, type] = areCutOff([node], all, faults) ? ["Reconnect", "Heal"] : ["Isolate", "Cut"];
    commands.push([`${label} ${node}`, { type, node, others }]);
  }
  for (const group of members.groups) {
    const nodes = group.nodes.map(each => run.name(each)).filter(name => all.includes(name));
    if (group.name !== "" && nodes.includes(node) && nodes.length < all.length) {
      const type = areCutOff(nodes, all, faults) ? "Reconnect" : "Isolate";
      commands.push([`${type} group ${group.name}`, { type, nodes }]);
    }
  }
  return [...commands, [`Wipe ${node}'s disk`, { type: "Wipe", node }], [`Retire ${node}`, { type: "Retire", node }]];
}
