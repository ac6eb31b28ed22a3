// Draws a cycle of transactions as a graph.

const TRANSACTION_RADIUS = 18;
const DEPENDENCY_MEANINGS = {
  ww: "the second overwrote the first's write",
  wr: "the second read the first's write",
  rw: "the first read a version that the second overwrote",
  process: "one client ran them in this order",
  realtime: "the first completed before the second began",
};

/** @param dependencies the kind of dependency from each transaction to the next, and from the last to the first */
function cycleGraph(dependencies) {
  const count = dependencies.length;
  const radius = Math.max(56, count * 13);
  const width = radius + 80;
  const height = radius + 30;
  const angleOf = position => Math.PI + 2 * Math.PI * position / count;
  const pointAt = (angle, distance = radius) => ({ x: distance * Math.cos(angle), y: distance * Math.sin(angle) });
  const gap = (TRANSACTION_RADIUS + 3) / radius;

  const edge = (dependency, position) => {
    const endAngle = angleOf(position + 1) - gap;
    const start = pointAt(angleOf(position) + gap);
    const end = pointAt(endAngle);
    const middle = angleOf(position + 0.5);
    const heading = endAngle * 180 / Math.PI + 85;
    const label = pointAt(middle, radius + 12 + 3.5 * dependency.length * Math.abs(Math.cos(middle)));
    return [
      svgElement("path", { class: "edge", d: `M ${start.x} ${start.y} A ${radius} ${radius} 0 0 1 ${end.x} ${end.y}` }),
      svgElement("path", {
        class: "head", d: "M 2 0 L -8 4.5 L -8 -4.5 Z", transform: `translate(${end.x} ${end.y}) rotate(${heading})`,
      }),
      svgElement("text", { class: "dependency", ...label }, dependency),
    ];
  };
  const transaction = (_, position) => {
    const centre = pointAt(angleOf(position));
    return [
      svgElement("circle", { cx: centre.x, cy: centre.y, r: TRANSACTION_RADIUS }),
      svgElement("text", centre, `T${position + 1}`),
    ];
  };
  const description = dependencies
    .map((dependency, position) => `T${position + 1} to T${(position + 1) % count + 1}: ${dependency}`);
  const attributes = {
    "class": "cycle",
    "role": "img",
    "aria-label": `A cycle of dependencies. ${description.join("; ")}.`,
    "viewBox": `${-width} ${-height} ${2 * width} ${2 * height}`,
  };
  return svgElement("svg", attributes, dependencies.map(edge), dependencies.map(transaction));
}

function cycleKey(dependencies) {
  const meanings = [...new Set(dependencies)].map(dependency => `${dependency}: ${DEPENDENCY_MEANINGS[dependency]}.`);
  return element("p", { class: "help" }, `An arrow means "must come before". ${meanings.join(" ")}`);
}
