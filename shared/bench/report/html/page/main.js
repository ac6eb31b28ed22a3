// Reads the run's data and sets up the page.

/** A longer run opens as a whole, on a time axis, unless it has culprits to open at. */
const MAX_EVENTS_OPENED_IN_ORDER = 20000;

function showReport(run) {
  const explorer = new Explorer(run);
  byId("cluster").hidden = run.messages.length === 0;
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
  if (run.data.provenance) {
    new ProvenancePanel(explorer);
  }
  if (run.messages.length > 0) {
    showCluster(explorer);
  }

  const list = new EventList(explorer, "event", "Events", index => describeEvent(run, index));
  byId("events").append(list.element);
  list.show(explorer.shown);
  explorer.on("filter", () => list.show(explorer.shown));

  const firstSuccess = run.operations.find(operation => operation.outcome === "ok");
  explorer.select(run.culprits[0] ?? (firstSuccess ?? run.operations[0])?.invoked ?? 0);
  diagram.focusOnSelection();
}

/** The cluster view and the diagram share one cursor. Where a filter hides events, the diagram waits at the last shown. */
function showCluster(explorer) {
  const view = new ClusterView({ label: "Cluster view" });
  const { player } = view;
  view.show(explorer.run);
  byId("cluster").append(view.element);

  let isFollowingPlayer = false;
  player.addEventListener("move", () => {
    const latest = explorer.shown[explorer.rank(player.index + 1) - 1];
    if (latest !== undefined && latest !== explorer.selected) {
      isFollowingPlayer = true;
      explorer.select(latest);
      isFollowingPlayer = false;
    }
  });
  explorer.on("select", () => {
    if (!isFollowingPlayer) {
      player.seekEvent(explorer.selected);
      player.pause();
    }
  });
}

try {
  showReport(new Run(JSON.parse(byId("run-data").textContent)));
} catch (problem) {
  setChildren(document.querySelector("main"), element("p", {}, `This report cannot be shown: ${problem.message}.`));
  throw problem;
}
