// Each node's log. Selecting a line selects its event in the diagram.

const MAX_LOG_LINE_LENGTH = 2000;

function showLogs(explorer) {
  const { run } = explorer;
  const section = byId("logs");
  const lines = [...run.events.keys()].filter(index => run.events[index].kind === "LOG");
  if (lines.length === 0) {
    section.append(run.data.log.length > 0
      ? element("pre", { class: "code" }, longText(run.data.log.join("\n")))
      : element("p", { class: "help" }, "The judge recorded no log lines in this run."));
    return;
  }
  const writer = index => run.events[index].endpoint;
  const writers = new Set(lines.map(writer));
  const describe = index =>
    `${run.name(writer(index))}: ${abbreviate(run.texts[run.events[index].subject], MAX_LOG_LINE_LENGTH)}`;
  const list = new EventList(explorer, "log", "Log lines", describe);
  const select = element("select", { id: "log-node" });
  const nodes = run.endpointsWith("node", "service", "client").filter(endpoint => writers.has(endpoint));
  fillSelect(select, nodes, endpoint => run.name(endpoint));
  select.addEventListener("change", () => {
    const node = Number(select.value);
    list.show(lines.filter(index => node === NONE || writer(index) === node));
  });
  section.append(element("div", { class: "controls" }, element("label", {}, "Log of ", select)), list.element);
  list.show(lines);
}
