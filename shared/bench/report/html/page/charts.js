// Latency and throughput over time, drawn by uPlot.

const MIN_INTERVALS = 10;
const MAX_INTERVALS = 100;
const OPERATIONS_PER_INTERVAL = 5;
const CHART_HEIGHT = 210;

function showCharts(run) {
  const completed = run.operations.filter(operation => operation.completed !== NONE);
  if (completed.length === 0) {
    byId("charts").hidden = true;
    return;
  }
  const end = completed.reduce((latest, operation) => Math.max(latest, run.time(operation.completed)), 0);
  const wanted = clamp(completed.length / OPERATIONS_PER_INTERVAL, MIN_INTERVALS, MAX_INTERVALS);
  const length = roundStep(Math.max(1, end / wanted));
  const intervals = { length, count: Math.floor(end / length) + 1 };
  showLatency(run, withOutcome(completed, "ok"), intervals);
  showThroughput(run, completed, intervals);
}

/** Groups operations by the interval in which one of their events falls. */
function groupByInterval(run, operations, intervals, eventOf) {
  const groups = Array.from({ length: intervals.count }, () => []);
  for (const operation of operations) {
    const time = Math.max(0, run.time(eventOf(operation)));
    groups[Math.floor(time / intervals.length)].push(operation);
  }
  return groups;
}

function showLatency(run, succeeded, intervals) {
  const latency = operation => run.time(operation.completed) - run.time(operation.invoked);
  const sortedLatencies = operations => Float64Array.from(operations, latency).sort();
  const groups = groupByInterval(run, succeeded, intervals, operation => operation.invoked).map(sortedLatencies);
  const millis = fraction =>
    groups.map(group => group.length === 0 ? null : quantile(group, fraction) / MICROS_PER_MILLI);
  const all = sortedLatencies(succeeded);
  const overall = fraction => formatDuration(quantile(all, fraction));
  byId("latency-caption").textContent = all.length === 0
    ? "Latency: no operation succeeded."
    : `Latency of successful operations (ms). Overall: median ${overall(0.5)}, p95 ${overall(0.95)}, `
      + `max ${overall(1)}.`;
  plot(run, byId("latency"), intervals, [
    { label: "max", colour: "state", values: millis(1) },
    { label: "p95", colour: "warning", values: millis(0.95) },
    { label: "median", colour: "link", values: millis(0.5) },
  ]);
}

function showThroughput(run, completed, intervals) {
  const groups = groupByInterval(run, completed, intervals, operation => operation.completed);
  const perSecond = outcome =>
    groups.map(group => withOutcome(group, outcome).length * MICROS_PER_SECOND / intervals.length);
  const total = outcome => formatCount(withOutcome(completed, outcome).length);
  byId("throughput-caption").textContent = "Throughput (operations per second). "
    + `In total: ${total("ok")} ok, ${total("fail")} failed, ${total("info")} unknown.`;
  plot(run, byId("throughput"), intervals, [
    { label: "unknown", colour: "warning", values: perSecond("info") },
    { label: "failed", colour: "fault", values: perSecond("fail") },
    { label: "ok", colour: "good", values: perSecond("ok") },
  ]);
}

function withOutcome(operations, outcome) {
  return operations.filter(operation => operation.outcome === outcome);
}

function quantile(sorted, fraction) {
  return sorted[Math.max(0, Math.ceil(fraction * sorted.length) - 1)];
}

/** Draws a chart, and draws it again when its width or the colour scheme changes. */
function plot(run, holder, intervals, lines) {
  const step = intervals.length / MICROS_PER_SECOND;
  const seconds = Array.from({ length: intervals.count }, (_, position) => (position + 0.5) * step);
  let chart = null;
  const draw = () => {
    const colours = readColours();
    const axis = { stroke: colours.soft, grid: { stroke: colours.rule, width: 1 }, ticks: { show: false } };
    const options = {
      width: holder.clientWidth,
      height: CHART_HEIGHT,
      cursor: { drag: { x: false } },
      scales: {
        x: { time: false, range: [0, intervals.count * step] },
        y: { range: (_, min, max) => [0, max > 0 ? max * 1.1 : 1] },
      },
      axes: [{ ...axis, size: 30, values: (_, ticks) => ticks.map(tick => `${tick} s`) }, axis],
      series: [
        { label: "time (s)" },
        ...lines.map(({ label, colour }) =>
          ({ label, stroke: colours[colour], width: 1.5, points: { show: true, size: 4, fill: colours[colour] } })),
      ],
      hooks: { drawAxes: [drawn => shadeFaults(run, drawn, colours.fault)] },
    };
    chart?.destroy();
    chart = new uPlot(options, [seconds, ...lines.map(line => line.values)], holder);
  };
  draw();
  onRestyle(holder, draw);
}

function shadeFaults(run, chart, colour) {
  const { ctx, bbox } = chart;
  const x = event => {
    const position = chart.valToPos(run.time(event) / MICROS_PER_SECOND, "x", true);
    return clamp(position, bbox.left, bbox.left + bbox.width);
  };
  ctx.save();
  ctx.globalAlpha = 0.1;
  ctx.fillStyle = colour;
  for (const fault of run.faults) {
    const [left, right] = run.span(fault).map(x);
    ctx.fillRect(left, bbox.top, right - left, bbox.height);
  }
  ctx.restore();
}
