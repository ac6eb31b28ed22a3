// The space-time diagram: its view of the run, and the mouse, touch and keys that move it.

const LANE_LABEL_WIDTH = 58;
const ZOOM_STEP = 2;
const COMFORTABLE_PIXELS_PER_EVENT = 22;
const MIN_PIXELS_PER_EVENT = 9;
const CLICK_RADIUS = 9;
const DRAG_THRESHOLD = 4;

/** Dispatches a "draw" event after each frame. */
class Diagram extends EventTarget {
  #painter;
  #drag = null;

  constructor(explorer, scale) {
    super();
    this.explorer = explorer;
    this.holder = byId("diagram");
    this.canvas = this.holder.querySelector("canvas");
    this.colours = readColours();
    this.setScale(scale);
    explorer.on("filter", () => this.#onFilter());
    explorer.on("select", () => this.#revealSelection());
    onRestyle(this.holder, () => {
      this.colours = readColours();
      this.draw();
    });
    this.holder.addEventListener("keydown", event => this.#onKey(event));
    this.#listenToPointer();
  }

  setScale(scale) {
    this.#layOut(scale);
    this.focusOnSelection();
  }

  #layOut(scale) {
    this.lanes = new Lanes(this.explorer.run, this.explorer.shown);
    this.axis = new Axis(this.explorer.run, this.explorer.shown, scale);
    this.#measure();
  }

  #measure() {
    this.axis.left = LANE_LABEL_WIDTH;
    this.axis.right = Math.max(this.holder.clientWidth, 2 * LANE_LABEL_WIDTH);
  }

  /** Times stay where they are when the filter changes, so the view stays too. Ranks do not. */
  #onFilter() {
    const { scale, from, span } = this.axis;
    if (scale === "time") {
      this.#layOut(scale);
      this.axis.show(from, span);
      this.draw();
    } else {
      this.setScale(scale);
    }
  }

  /** In order of events, zooms in on the selection if the events would otherwise be too close to read. */
  focusOnSelection() {
    const { axis } = this;
    if (axis.scale === "order" && axis.span * MIN_PIXELS_PER_EVENT > axis.width) {
      const position = axis.positions[this.explorer.selected] ?? axis.min;
      axis.centreOn(position, axis.width / COMFORTABLE_PIXELS_PER_EVENT);
    }
    this.draw();
  }

  #revealSelection() {
    const position = this.axis.positions[this.explorer.selected];
    if (!this.axis.contains(position)) {
      this.axis.centreOn(position);
    }
    this.draw();
  }

  /** Zooms around the selection if it is in view, and otherwise around the middle. */
  zoom(factor) {
    const { axis } = this;
    const selection = axis.positions[this.explorer.selected];
    axis.zoom(factor, axis.contains(selection) ? selection : axis.from + axis.span / 2);
    this.draw();
  }

  fit() {
    this.axis.fit();
    this.draw();
  }

  draw() {
    this.#measure();
    this.canvas.style.height = `${this.lanes.height}px`;
    const context = prepareCanvas(this.canvas, this.axis.right, this.lanes.height);
    this.#painter = new Painter(context, this.colours, this.explorer, this.lanes, this.axis);
    this.#painter.paint();
    this.dispatchEvent(new Event("draw"));
  }

  /** Whether the view shows activity, because it has too many messages to draw. */
  get isSummarised() {
    return this.#painter.isSummarised;
  }

  #onKey(event) {
    const actions = {
      "ArrowLeft": () => this.explorer.step(-1),
      "ArrowRight": () => this.explorer.step(1),
      "Home": () => this.explorer.step(-Infinity),
      "End": () => this.explorer.step(Infinity),
      "+": () => this.zoom(ZOOM_STEP),
      "=": () => this.zoom(ZOOM_STEP),
      "-": () => this.zoom(1 / ZOOM_STEP),
      "0": () => this.fit(),
      "c": () => this.explorer.selectNextCulprit(),
    };
    if (Object.hasOwn(actions, event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      actions[event.key]();
    }
  }

  #listenToPointer() {
    const { canvas } = this;
    canvas.addEventListener("pointerdown", event => {
      if (event.button === 0) {
        this.#drag = { x: event.offsetX, from: this.axis.from, hasMoved: false };
        canvas.setPointerCapture(event.pointerId);
      }
    });
    canvas.addEventListener("pointermove", event => this.#drag ? this.#onDrag(event) : this.#onHover(event));
    canvas.addEventListener("pointerup", event => {
      if (this.#drag && !this.#drag.hasMoved) {
        this.#onClick(event);
      }
    });
    canvas.addEventListener("lostpointercapture", () => {
      this.#drag = null;
    });
    canvas.addEventListener("dblclick", event => this.#zoomAt(event.offsetX, ZOOM_STEP * ZOOM_STEP));
    canvas.addEventListener("wheel", event => this.#onWheel(event), { passive: false });
  }

  #onDrag(event) {
    const distance = event.offsetX - this.#drag.x;
    this.#drag.hasMoved ||= Math.abs(distance) > DRAG_THRESHOLD;
    if (this.#drag.hasMoved) {
      this.axis.show(this.#drag.from - distance / this.axis.width * this.axis.span, this.axis.span);
      this.draw();
    }
  }

  #onHover(event) {
    const target = this.#eventAt(event.offsetX, event.offsetY);
    this.canvas.style.cursor = target === NONE ? "grab" : "pointer";
    this.canvas.title = target === NONE ? "" : describeEvent(this.explorer.run, target);
  }

  #onClick(event) {
    const target = this.#eventAt(event.offsetX, event.offsetY);
    if (target !== NONE) {
      this.explorer.select(target);
    } else if (this.isSummarised) {
      this.#zoomAt(event.offsetX, ZOOM_STEP * ZOOM_STEP);
    }
  }

  /** A pinch on a touchpad arrives as Ctrl+wheel. Plain vertical scrolling is left to the page. */
  #onWheel(event) {
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault();
      this.#zoomAt(event.offsetX, Math.exp(-clamp(event.deltaY, -50, 50) / 100));
    } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      event.preventDefault();
      this.axis.show(this.axis.positionAt(this.axis.left + event.deltaX), this.axis.span);
      this.draw();
    }
  }

  #zoomAt(x, factor) {
    this.axis.zoom(factor, this.axis.positionAt(x));
    this.draw();
  }

  /** Returns the event of the nearest shape. Of shapes that are equally near, the one drawn last wins. */
  #eventAt(x, y) {
    let nearest = NONE;
    let least = CLICK_RADIUS;
    for (const target of this.#painter.targets) {
      const distance = distanceToSegment(x, y, target);
      if (distance <= least) {
        nearest = target.event;
        least = distance;
      }
    }
    return nearest;
  }
}

function distanceToSegment(x, y, { x1, y1, x2, y2 }) {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const along = clamp(((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(x - x1 - along * dx, y - y1 - along * dy);
}
