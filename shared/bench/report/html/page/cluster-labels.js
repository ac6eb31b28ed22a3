// Labels the messages in the picture with their types, where the labels cover nothing else.

const MESSAGE_LABEL_LENGTH = 24;
const LABEL_PITCH = 16;
const LABEL_CHARACTER_WIDTH = 7;
const ARROW_SIZE = 14;

/** @typedef {Point & {width: number, height: number}} Box the point is its centre */

class MessageLabels {
  /** @type {RunMessage[]} */
  #labelled = [];
  #taken;

  /**
   * @param {Box[]} obstacles
   * @param {Point[]} arrows
   */
  constructor(obstacles, arrows) {
    this.#taken = [...obstacles, ...arrows.map(({ x, y }) => ({ x, y, width: ARROW_SIZE, height: ARROW_SIZE }))];
  }

  /**
   * Returns a label beside an arrow, or null. The messages of a broadcast share one label, and so do their replies.
   * @param {RunMessage} message
   * @param {string} type
   * @param {Point} arrow
   */
  place(message, type, arrow) {
    const isShared = this.#labelled.some(other =>
      other.type === message.type && (other.from === message.from || other.to === message.to));
    const text = abbreviate(type, MESSAGE_LABEL_LENGTH);
    const box = isShared ? undefined : this.#freeBox(arrow, text.length * LABEL_CHARACTER_WIDTH);
    if (!box) {
      return null;
    }
    this.#taken.push(box);
    this.#labelled.push(message);
    return svgElement("text", { x: box.x, y: box.y, class: "haloed" }, text);
  }

  /**
   * @param {Point} arrow
   * @param {number} width
   */
  #freeBox(arrow, width) {
    const aside = (width + ARROW_SIZE) / 2 + 1;
    const maxX = (MAP_WIDTH - width) / 2;
    return [0, -1, 1, -2, 2]
      .flatMap(line => [0, aside, -aside].map(shift =>
        ({ x: clamp(arrow.x + shift, -maxX, maxX), y: arrow.y + line * LABEL_PITCH, width, height: LABEL_PITCH })))
      .find(box => !this.#taken.some(other => overlap(box, other)));
  }
}

/**
 * @param {Box} a
 * @param {Box} b
 */
function overlap(a, b) {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;
}
