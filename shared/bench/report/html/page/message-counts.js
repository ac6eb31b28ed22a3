// The table of messages by type. Clicking a type filters the diagram.

const MAX_TYPES_LISTED = 50;

function showMessageCounts(explorer) {
  const { run } = explorer;
  const counts = countByType(run);
  byId("counts").hidden = counts.length === 0;
  const showOnly = type => {
    explorer.setFilter({ ...NO_FILTER, type });
    explorer.jumpTo(explorer.shown[0]);
  };
  const row = ({ type, sent, dropped }) => element("tr", {},
    element("th", { scope: "row" },
      linkButton(abbreviate(run.texts[type], SUMMARY_LENGTH) || "(no type)", () => showOnly(type)),
      element("div", { class: "bar", style: `width: ${100 * sent / counts[0].sent}%` })),
    element("td", {}, formatCount(sent)),
    element("td", {}, run.operations.length === 0 ? "" : (sent / run.operations.length).toFixed(2)),
    element("td", {}, formatCount(dropped)));
  const headings = ["Type", "Sent", "Per operation", "Dropped"].map(name => element("th", { scope: "col" }, name));
  byId("counts").append(element("table", { class: "counts" },
    counts.length > MAX_TYPES_LISTED && element("caption", {}, `The ${MAX_TYPES_LISTED} most frequent types`),
    element("thead", {}, element("tr", {}, headings)),
    element("tbody", {}, counts.slice(0, MAX_TYPES_LISTED).map(row))));
}

/** Returns {type, sent, dropped} for each type, the most frequent first. */
function countByType(run) {
  const counts = new Map();
  for (const { type, ends } of run.messages) {
    if (!counts.has(type)) {
      counts.set(type, { type, sent: 0, dropped: 0 });
    }
    counts.get(type).sent++;
    if (ends.some(end => run.events[end].kind === "DROP")) {
      counts.get(type).dropped++;
    }
  }
  return [...counts.values()].sort((a, b) => b.sent - a.sent);
}
