// Quotes the node's source.

/** Returns a line with `context` lines on either side, or null if the report lacks that file. */
function quoteSource(run, place, context) {
  const lines = run.data.sources.find(source => source.file === place.file)?.lines;
  if (!lines || place.line > lines.length) {
    return null;
  }
  const first = Math.max(1, place.line - context);
  const quoted = lines.slice(first - 1, place.line + context);
  const indent = Math.min(...quoted.filter(line => line.trim()).map(line => line.search(/\S/)));
  return element("div", { class: "code" }, quoted.map((line, offset) =>
    element("div", { class: context > 0 && first + offset === place.line ? "marked" : "" },
      element("span", { class: "number" }, String(first + offset)),
      element("span", {}, line.slice(indent)))));
}
