// Latency and throughput over time, drawn by uPlot.

const CHART_INTERVALS = 100;
const CHART_HEIGHT = 210;

function showCharts(run) {
  const completed = run.operations.filter(operation => operation.completed !== NONE);
  if (completed.length === 0) {
    byId("charts").hidden = true;
    return;
  }
  const latency = operation => run.time(operation.completed) - run.time(operation.invoked);
  const latencies = operations => Float64Array.from(withOutcome(operations, "ok"), latency).sort();
  const end = completed.reduce((latest, operation) => Math.max(latest, run.time(operation.completed)), 0);
  const interval = roundStep(Math.max(1, end / clamp(completed.length / 5, 10, CHART_INTERVALS)));
  const groupBy = eventOf => {
    const groups = Array.from({ length: Math.floor(end / interval) + 1 }, () => []);
    completed.forEach(operation => groups[Math.floor(Math.max(0, run.time(eventOf(operation))) / interval)].push(operation));
    return groups;
  };
  const byInvocation = groupBy(operation => operation.invoked).map(latencies);
  const byCompletion = groupBy(operation => operation.completed);
  const seconds = byCompletion.map((_, position) => (position + 0.5) * interval / MICROS_PER_SECOND);
  const millis = fraction => byInvocation.map(group => group.length ? quantile(group, fraction) / MICROS_PER_MILLI : null);
  const perSecond = outcome => byCompletion.map(group => withOutcome(group, outcome).length * MICROS_PER_SECOND / interval);

  const all = latencies(completed);
  const [median, p95, max] = [0.5, 0.95, 1].map(fraction => formatDuration(quantile(all, fraction) ?? 0));
  const [ok, failed, unknown] = ["ok", "fail", "info"].map(outcome => formatCount(withOutcome(completed, outcome).length));
  byId("latency-caption").textContent = all.length === 0
    ? "Latency: no operation succeeded."
    : `Latency of successful operations (ms), from request to reply: median ${median}, p95 ${p95}, max ${max}.`;
  byId("throughput-caption").textContent =
    `Throughput (operations per second). In total: ${ok} ok, ${failed} failed, ${unknown} with an unknown outcome.`;
  plot(run, byId("latency"), seconds, [
    { label: "max", colour: "state", values: millis(1) },
    { label: "p95", colour: "warning", values: millis(0.95) },
    { label: "median", colour: "link", values: millis(0.5) },
  ]);
  plot(run, byId("throughput"), seconds, [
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
function plot(run, holder, seconds, lines) {
  let chart = null;
  const draw = () => {
    const colours = readColours();
    const axis = { stroke: colours.soft, grid: { stroke: colours.rule, width: 1 }, ticks: { show: false } };
    const options = {
      width: holder.clientWidth,
      height: CHART_HEIGHT,
      cursor: { drag: { x: false } },
      scales: {
        x: { time: false, range: [0, seconds.at(-1) + seconds[0]] },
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
  const x = event => clamp(chart.valToPos(run.time(event) / MICROS_PER_SECOND, "x", true), bbox.left, bbox.left + bbox.width);
  ctx.save();
  ctx.globalAlpha = 0.1;
  ctx.fillStyle = colour;
  for (const fault of run.faults) {
    const [left, right] = run.span(fault).map(x);
    ctx.fillRect(left, bbox.top, right - left, bbox.height);
  }
  ctx.restore();
}
