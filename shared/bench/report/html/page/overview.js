// The strip below the diagram. It shows the whole run with its faults and culprits, and the part that is in view.

function setUpOverview(explorer, diagram) {
  const canvas = byId("overview");
  const moveView = event => {
    const { axis } = diagram;
    axis.centreOn(axis.min + (event.offsetX - axis.left) / axis.width * (axis.max - axis.min));
    diagram.draw();
  };
  canvas.addEventListener("pointerdown", event => {
    canvas.setPointerCapture(event.pointerId);
    moveView(event);
  });
  canvas.addEventListener("pointermove", event => {
    if (canvas.hasPointerCapture(event.pointerId)) {
      moveView(event);
    }
  });
  diagram.addEventListener("draw", () => drawOverview(canvas, explorer.run, diagram));
}

function drawOverview(canvas, run, { axis, colours }) {
  const width = canvas.clientWidth;
  const height = canvas.clientHeight;
  const context = prepareCanvas(canvas, width, height);
  const x = position => axis.left + (position - axis.min) / (axis.max - axis.min) * axis.width;
  const band = (from, to, colour, opacity, inset) => {
    context.globalAlpha = opacity;
    context.fillStyle = colour;
    context.fillRect(x(from) - 1.5, inset, x(to) - x(from) + 3, height - 2 * inset);
  };
  for (const fault of run.faults) {
    const [began, ended] = run.span(fault);
    band(axis.positions[began], axis.positions[ended], colours.fault, 0.18, 8);
  }
  band(axis.from, axis.to, colours.link, 0.16, 0);
  for (const culprit of run.culprits) {
    band(axis.positions[culprit], axis.positions[culprit], colours.fault, 1, 8);
  }
  context.globalAlpha = 1;
  context.font = CANVAS_FONT;
  context.fillStyle = colours.soft;
  context.fillText("run", 6, height / 2 + 4);
  context.strokeStyle = colours.link;
  context.strokeRect(x(axis.from) + 0.5, 0.5, Math.max(2, x(axis.to) - x(axis.from) - 1), height - 1);
}
