// The filters, buttons and status lines around the diagram.

function setUpControls(explorer, diagram) {
  setUpFilters(explorer);
  byId("step-back").addEventListener("click", () => explorer.step(-1));
  byId("step-forward").addEventListener("click", () => explorer.step(1));
  byId("next-culprit").addEventListener("click", () => explorer.selectNextCulprit());
  byId("next-culprit").hidden = explorer.run.culprits.length === 0;
  byId("zoom-in").addEventListener("click", () => diagram.zoom(ZOOM_STEP));
  byId("zoom-out").addEventListener("click", () => diagram.zoom(1 / ZOOM_STEP));
  byId("zoom-fit").addEventListener("click", () => diagram.fit());
  byId("scale").value = diagram.axis.scale;
  byId("scale").addEventListener("change", event => diagram.setScale(event.target.value));
  diagram.addEventListener("draw", () => showStatus(explorer, diagram));
}

function setUpFilters(explorer) {
  const { run } = explorer;
  const node = byId("filter-node");
  const type = byId("filter-type");
  const value = byId("filter-value");
  const keyEvents = byId("filter-key");
  const types = [...new Set([...run.messages, ...run.operations].map(each => each.type))]
    .sort((a, b) => run.texts[a].localeCompare(run.texts[b]));
  fillSelect(node, run.endpointsWith("node", "service", "client"), endpoint => run.name(endpoint));
  fillSelect(type, types, text => run.texts[text]);
  byId("filter-key-label").hidden = run.keyEvents.size === 0;

  node.addEventListener("change", () => explorer.setFilter({ node: Number(node.value) }));
  type.addEventListener("change", () => explorer.setFilter({ type: Number(type.value) }));
  value.addEventListener("input", () => explorer.setFilter({ value: value.value.trim() }));
  keyEvents.addEventListener("change", () => explorer.setFilter({ keyEventsOnly: keyEvents.checked }));
  byId("clear-filters").addEventListener("click", () => explorer.setFilter(NO_FILTER));

  const showFilter = () => {
    const { filter } = explorer;
    node.value = filter.node;
    type.value = filter.type;
    keyEvents.checked = filter.keyEventsOnly;
    if (value.value.trim() !== filter.value) {
      value.value = filter.value;
    }
  };
  explorer.on("filter", showFilter);
  showFilter();
}

/** Offers "all" and each of the values, which are indexes. */
function fillSelect(select, values, nameOf) {
  setChildren(select,
    element("option", { value: NONE }, "all"),
    values.map(value => element("option", { value }, abbreviate(nameOf(value), LABEL_LENGTH))));
}

function showStatus({ run, filter, shown, selected }, diagram) {
  const total = counted(run.events.length, "event");
  const scope = filter.past ? `, in the causal past of the event at ${formatTime(run.time(filter.past.origin))}` : "";
  byId("summarised").hidden = !diagram.isSummarised;
  announce(byId("shown"), (isFiltering(filter) ? `${formatCount(shown.length)} of ${total}` : total) + scope);
  announce(byId("current"),
    selected === NONE ? "" : `${formatTime(run.time(selected))}: ${describeEvent(run, selected)}`);
}
