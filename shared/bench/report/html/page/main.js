// Reads the run's data and sets up the page.

/** A longer run opens as a whole, on a time axis, unless it has culprits to open at. */
const MAX_EVENTS_OPENED_IN_ORDER = 20000;

function showReport(run) {
  const explorer = new Explorer(run);
  showSummary(explorer);
  showCharts(run);
  showMessageCounts(explorer);
  showLogs(explorer);
  if (run.events.length === 0) {
    byId("explorer").hidden = true;
  } else {
    showExplorer(explorer);
  }
}

function showExplorer(explorer) {
  const { run } = explorer;
  const opensInOrder = run.culprits.length > 0 || run.events.length <= MAX_EVENTS_OPENED_IN_ORDER;
  const diagram = new Diagram(explorer, opensInOrder ? "order" : "time");
  setUpOverview(explorer, diagram);
  setUpControls(explorer, diagram);
  new Details(explorer);

  const list = new EventList(explorer, "event", "Events", index => describeEvent(run, index));
  byId("events").append(list.element);
  list.show(explorer.shown);
  explorer.on("filter", () => list.show(explorer.shown));

  explorer.select(run.culprits[0] ?? run.operations[0]?.invoked ?? 0);
  diagram.focusOnSelection();
}

try {
  showReport(new Run(JSON.parse(byId("run-data").textContent)));
} catch (problem) {
  setChildren(document.querySelector("main"), element("p", {}, `This report cannot be shown: ${problem.message}.`));
  throw problem;
}
