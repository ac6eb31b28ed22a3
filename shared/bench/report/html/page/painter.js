// Draws one frame of the space-time diagram. Only what is in view is drawn.

/** With more than this in view, arrows would be a smear and slow to draw, so the lanes show activity instead. */
const MAX_DRAWN_ARROWS = 1200;
const MAX_DRAWN_EVENTS = 4000;
const MAX_CROSSING_ARROWS = 20;
const MAX_LABELLED_ARROWS = 80;
const ACTIVITY_BAR_WIDTH = 3;
const LABEL_LENGTH = 28;
const LABEL_HEIGHT = 14;
const CANVAS_FONT = "12px system-ui, sans-serif";

class Painter {
  /** The shapes that can be clicked, as {event, x1, y1, x2, y2}. */
  targets = [];
  isSummarised = false;
  #labelBoxes = [];

  constructor(context, colours, explorer, lanes, axis) {
    this.context = context;
    this.colours = colours;
    this.explorer = explorer;
    this.run = explorer.run;
    this.lanes = lanes;
    this.axis = axis;
  }

  paint() {
    const { context, axis } = this;
    context.font = CANVAS_FONT;
    context.textBaseline = "middle";
    this.#drawLanes();
    context.beginPath();
    context.rect(axis.left, 0, axis.width, this.lanes.height);
    context.clip();
    this.#drawTicks();
    this.#drawFaults();
    this.#drawCausalPast();

    const [first, end] = axis.ranksInView();
    const messages = end - first <= MAX_DRAWN_EVENTS ? this.#messagesInView(first, end) : null;
    this.isSummarised = messages === null || messages.length > MAX_DRAWN_ARROWS;
    if (this.isSummarised) {
      this.#drawActivity(first, end);
    } else {
      this.#drawOperations();
      context.globalAlpha = clamp(MAX_LABELLED_ARROWS / messages.length, 0.3, 1);
      messages.forEach(message => this.#drawMessage(message, null, 1));
      context.globalAlpha = 1;
      this.explorer.shown.slice(first, end).forEach(index => this.#drawPoint(index));
    }
    this.#drawHighlights();
    if (!this.isSummarised && messages.length <= MAX_LABELLED_ARROWS) {
      messages.forEach(message => this.#labelMessage(message, this.colours.soft));
    }
  }

  #drawLanes() {
    for (const lane of this.lanes.all) {
      this.#line(this.axis.left, lane.y, this.axis.right, lane.y, this.colours.line, 1);
      this.context.font = lane.isClient ? CANVAS_FONT : `600 ${CANVAS_FONT}`;
      this.context.fillStyle = lane.isClient ? this.colours.soft : this.colours.ink;
      this.context.fillText(abbreviate(lane.label, 12), 6, lane.y, this.axis.left - 9);
    }
    this.context.font = CANVAS_FONT;
  }

  #drawTicks() {
    for (const { x, label } of this.axis.ticks()) {
      this.#line(Math.round(x) + 0.5, 4, Math.round(x) + 0.5, 20, this.colours.line, 1);
      this.context.fillStyle = this.colours.soft;
      this.context.fillText(label, x + 4, 12);
    }
  }

  /** A network fault shades every lane, and a node's fault shades that node's lane. */
  #drawFaults() {
    const { axis, lanes } = this;
    for (const fault of this.run.faults) {
      const [began, ended] = this.run.span(fault);
      const left = Math.max(axis.xOf(began), axis.left);
      const right = fault.ended === NONE ? axis.right : Math.min(axis.xOf(ended), axis.right);
      if (right < left) {
        continue;
      }
      const width = Math.max(1, right - left);
      if (fault.nodes.length === 0) {
        this.#shade(left, 22, width, lanes.height, this.colours.fault, 0.09);
      }
      for (const lane of lanes.all.filter(each => fault.nodes.includes(each.label))) {
        this.#shade(left, lane.y - lanes.laneHeight / 2, width, lanes.laneHeight, this.colours.fault, 0.18);
      }
      if (width > 40) {
        const text = abbreviate(fault.description, Math.max(LABEL_LENGTH, Math.floor(width / 7)));
        this.#label(text, left + 4, 31, this.colours.fault);
      }
    }
  }

  #drawCausalPast() {
    const { past } = this.explorer;
    for (const lane of this.lanes.all) {
      const last = past && lane.endpoints.length === 1 ? past.frontier[lane.endpoints[0]] : NONE;
      if (last !== NONE) {
        const right = clamp(this.axis.xOf(last), 0, this.axis.right);
        this.#shade(0, lane.y - 5, right, 10, this.colours.link, 0.2);
      }
    }
  }

  /** Messages that only cross the view are included if they are few. Many would hide everything else. */
  #messagesInView(firstRank, endRank) {
    const { positions, from, to } = this.axis;
    const messages = [];
    const crossing = [];
    for (let rank = 0; rank < endRank; rank++) {
      const { kind, subject } = this.run.events[this.explorer.shown[rank]];
      if (kind === "SEND") {
        const message = this.run.messages[subject];
        const end = positions[message.ends.at(-1) ?? message.sent];
        if (end >= from) {
          (rank < firstRank && end > to ? crossing : messages).push(message);
        }
      }
    }
    return crossing.length <= MAX_CROSSING_ARROWS ? [...crossing, ...messages] : messages;
  }

  /** Draws a histogram along each lane: events above the line, and dropped messages below it. */
  #drawActivity(firstRank, endRank) {
    const { axis, lanes } = this;
    const columns = Math.ceil(axis.width / ACTIVITY_BAR_WIDTH) + 1;
    const events = new Uint32Array(columns * lanes.all.length);
    const drops = new Uint32Array(events.length);
    let most = 1;
    for (let rank = firstRank; rank < endRank; rank++) {
      const index = this.explorer.shown[rank];
      const { kind, endpoint } = this.run.events[index];
      if (endpoint !== NONE) {
        const counts = kind === "DROP" ? drops : events;
        const column = Math.floor((axis.xOf(index) - axis.left) / ACTIVITY_BAR_WIDTH);
        const cell = lanes.positions[endpoint] * columns + column;
        counts[cell]++;
        most = Math.max(most, counts[cell]);
      }
    }
    const drawBars = (counts, colour, fullHeight) => {
      this.context.fillStyle = colour;
      counts.forEach((count, cell) => {
        if (count > 0) {
          const x = axis.left + cell % columns * ACTIVITY_BAR_WIDTH;
          const height = Math.sign(fullHeight) * Math.ceil(Math.sqrt(count / most) * Math.abs(fullHeight));
          this.context.fillRect(x, Math.floor(lanes.all[Math.floor(cell / columns)].y), ACTIVITY_BAR_WIDTH - 1, height);
        }
      });
    };
    drawBars(events, this.colours.soft, -lanes.laneHeight * 0.55);
    drawBars(drops, this.colours.warning, lanes.laneHeight * 0.4);
  }

  #drawOperations() {
    const { positions, from, to } = this.axis;
    for (const operation of this.run.operations) {
      const end = operation.completed === NONE ? Infinity : positions[operation.completed];
      if (positions[operation.invoked] <= to && end >= from && this.explorer.isShown(operation.invoked)) {
        const colour = { ok: this.colours.good, fail: this.colours.soft, info: this.colours.warning };
        this.#drawOperation(operation, colour[operation.outcome], 0.55);
      }
    }
  }

  #drawOperation(operation, colour, opacity) {
    const { axis } = this;
    const y = this.lanes.y(this.run.events[operation.invoked].endpoint);
    const x1 = Math.max(0, axis.xOf(operation.invoked));
    const x2 = operation.completed === NONE ? axis.right : Math.min(axis.xOf(operation.completed), axis.right);
    this.#shade(x1, y - 3, Math.max(2, x2 - x1), 6, colour, opacity);
    this.targets.push({ event: operation.invoked, x1, y1: y, x2, y2: y });
  }

  /** Returns a message's arrows: two if it was duplicated, and a short one if it was dropped or never arrived. */
  #arrows(message) {
    const x1 = this.axis.xOf(message.sent);
    const y1 = this.lanes.y(message.from);
    const receiverY = this.lanes.y(message.to);
    if (message.ends.length === 0) {
      return [{ x1, y1, x2: x1 + 10, y2: y1 + (receiverY - y1) * 0.3, fate: null }];
    }
    return message.ends.map(end => {
      const fate = this.run.events[end].kind;
      return { x1, y1, x2: this.axis.xOf(end), y2: y1 + (receiverY - y1) * (fate === "DROP" ? 0.65 : 1), fate };
    });
  }

  /** @param highlight a colour, or null for the usual one */
  #drawMessage(message, highlight, width) {
    for (const { x1, y1, x2, y2, fate } of this.#arrows(message)) {
      const colour = highlight ?? (fate === "DROP" ? this.colours.warning : this.colours.soft);
      this.context.setLineDash(fate === "RECEIVE" ? [] : [5, 3]);
      this.#line(x1, y1, x2, y2, colour, width);
      this.context.setLineDash([]);
      if (fate === "DROP") {
        this.#line(x2 - 4, y2 - 4, x2 + 4, y2 + 4, colour, width + 0.5);
        this.#line(x2 - 4, y2 + 4, x2 + 4, y2 - 4, colour, width + 0.5);
      } else if (fate === "RECEIVE") {
        this.#arrowhead(x2, y2, Math.atan2(y2 - y1, x2 - x1), 5 + 2 * width, colour);
      }
      this.targets.push({ event: message.sent, x1, y1, x2, y2 });
    }
  }

  /** Draws an event that is not part of a message or an operation. */
  #drawPoint(index) {
    const { kind, endpoint } = this.run.events[index];
    if (endpoint === NONE || this.run.messageOf(index) || this.run.operationOf(index)) {
      return;
    }
    const x = this.axis.xOf(index);
    const y = this.lanes.y(endpoint);
    if (kind === "CHANGE") {
      this.#polygon([[x - 4, y], [x, y - 4], [x + 4, y], [x, y + 4]], this.colours.state);
    } else if (kind === "THROW") {
      this.#polygon([[x - 5, y + 4], [x, y - 5], [x + 5, y + 4]], this.colours.fault);
    } else {
      this.#line(x, y - 3.5, x, y + 3.5, this.colours.soft, 2);
    }
    this.targets.push({ event: index, x1: x, y1: y, x2: x, y2: y });
  }

  /** The culprits and the selection are drawn at every zoom level. */
  #drawHighlights() {
    const { selected } = this.explorer;
    const culprits = this.run.culprits.filter(index => this.explorer.isShown(index));
    culprits.forEach(index => this.#highlight(index, this.colours.fault));
    if (selected !== NONE && this.explorer.isShown(selected)) {
      const colour = this.run.isCulprit(selected) ? this.colours.fault : this.colours.link;
      const x = this.axis.xOf(selected);
      this.#shade(x - 0.5, 22, 1, this.lanes.height, this.colours.link, 0.5);
      this.#highlight(selected, colour);
      const { kind, endpoint } = this.run.events[selected];
      const y = kind === "DROP" ? this.#arrows(this.run.messageOf(selected))[0].y2 : this.lanes.y(endpoint);
      this.#ring(x, y, 8, this.colours.link);
      this.#labelEvent(selected, colour);
    }
    culprits.forEach(index => this.#labelEvent(index, this.colours.fault));
  }

  #highlight(index, colour) {
    const message = this.run.messageOf(index);
    const operation = this.run.operationOf(index);
    if (message) {
      this.#drawMessage(message, colour, 2.4);
    } else if (operation) {
      this.#drawOperation(operation, colour, 1);
    } else {
      this.#drawPoint(index);
      this.#ring(this.axis.xOf(index), this.lanes.y(this.run.events[index].endpoint), 6, colour);
    }
  }

  #labelEvent(index, colour) {
    const message = this.run.messageOf(index);
    const { endpoint } = this.run.events[index];
    if (message) {
      this.#labelMessage(message, colour);
    } else if (endpoint !== NONE) {
      const text = abbreviate(describeEvent(this.run, index), 2 * LABEL_LENGTH);
      this.#label(text, this.axis.xOf(index) + 6, this.lanes.y(endpoint) - 15, colour);
    }
  }

  /** The label goes in the gap beside the sender's lane, so that it does not cover a lane. */
  #labelMessage(message, colour) {
    const [{ x1, y1, x2, y2 }] = this.#arrows(message);
    const fraction = Math.min(1, this.lanes.laneHeight / 2 / Math.max(1, Math.abs(y2 - y1)));
    const gap = 6 + Math.min(14, Math.abs((x2 - x1) / (y2 - y1 || 1)) * LABEL_HEIGHT / 2);
    const text = abbreviate(describeMessage(this.run, message, { withNames: false }), LABEL_LENGTH);
    this.#label(text, x1 + (x2 - x1) * fraction + gap, y1 + (y2 - y1) * fraction, colour);
  }

  /** Draws a label unless it would overlap an earlier one. */
  #label(text, wantedX, y, colour) {
    const { context, axis } = this;
    if (wantedX < axis.left || wantedX > axis.right + 20) {
      return;
    }
    const width = context.measureText(text).width;
    const x = Math.max(axis.left, Math.min(wantedX, axis.right - width - 2));
    const overlaps = box => x < box.x + box.width + 4 && box.x < x + width + 4 && Math.abs(box.y - y) < LABEL_HEIGHT;
    if (!this.#labelBoxes.some(overlaps)) {
      this.#labelBoxes.push({ x, y, width });
      this.#shade(x - 2, y - LABEL_HEIGHT / 2, width + 4, LABEL_HEIGHT, this.colours.paper, 0.75);
      context.fillStyle = colour;
      context.fillText(text, x, y);
    }
  }

  #line(x1, y1, x2, y2, colour, width) {
    const { context } = this;
    context.strokeStyle = colour;
    context.lineWidth = width;
    context.beginPath();
    context.moveTo(x1, y1);
    context.lineTo(x2, y2);
    context.stroke();
  }

  #arrowhead(x, y, angle, size, colour) {
    const corner = turn => [x - size * Math.cos(angle + turn), y - size * Math.sin(angle + turn)];
    this.#polygon([[x, y], corner(0.4), corner(-0.4)], colour);
  }

  #polygon(points, colour) {
    this.context.fillStyle = colour;
    this.context.beginPath();
    points.forEach(([x, y]) => this.context.lineTo(x, y));
    this.context.fill();
  }

  #ring(x, y, radius, colour) {
    this.context.strokeStyle = colour;
    this.context.lineWidth = 2;
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    this.context.stroke();
  }

  #shade(x, y, width, height, colour, opacity) {
    this.context.globalAlpha = opacity;
    this.context.fillStyle = colour;
    this.context.fillRect(x, y, width, height);
    this.context.globalAlpha = 1;
  }
}
