// Helps to draw on a canvas.

/** Returns the style sheet's colours in the current colour scheme, in a form that a canvas accepts. */
function readColours() {
  const probe = document.body.appendChild(element("span"));
  const colours = {};
  for (const name of ["paper", "ink", "soft", "rule", "line", "link", "fault", "good", "warning", "state"]) {
    probe.style.color = `var(--${name})`;
    colours[name] = getComputedStyle(probe).color;
  }
  probe.remove();
  return colours;
}

/** Calls the listener when the element's width or the colour scheme changes. */
function onRestyle(watched, listener) {
  let width = watched.clientWidth;
  new ResizeObserver(() => {
    if (watched.clientWidth !== width) {
      width = watched.clientWidth;
      requestAnimationFrame(listener);
    }
  }).observe(watched);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", listener);
}

/** Clears a canvas, gives it the screen's resolution, and returns a context that draws in CSS pixels. */
function prepareCanvas(canvas, width, height) {
  canvas.width = Math.round(width * devicePixelRatio);
  canvas.height = Math.round(height * devicePixelRatio);
  const context = canvas.getContext("2d");
  context.scale(devicePixelRatio, devicePixelRatio);
  return context;
}
