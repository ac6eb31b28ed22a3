"use strict";
// Turns each table of measured runs that KnobCommand.java wrote into a slider. The table stays, folded, below it.
// This script runs before book.js, which makes the Copy button work.
{
  /**
   * One row of the table.
   * @typedef {object} KnobRun
   * @property {string} design
   * @property {string} millis
   * @property {string[]} figures
   * @property {string} verdict
   * @property {boolean} fails
   * @property {boolean} isSolution
   */

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Tag} tag
   * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
   * @param {...(Node | string)} children
   * @returns {HTMLElementTagNameMap[Tag]}
   */
  const element = (tag, properties, ...children) => {
    const created = document.createElement(tag);
    Object.assign(created, properties);
    created.append(...children);
    return created;
  };

  /**
   * @param {HTMLTableRowElement} row
   * @returns {string[]}
   */
  const cellTexts = row => Array.from(row.cells, cell => (cell.textContent ?? "").trim());

  /**
   * @param {HTMLTableRowElement} row
   * @returns {KnobRun}
   */
  const readRun = row => {
    const cells = cellTexts(row);
    return {
      design: cells[0],
      millis: cells[1],
      figures: cells.slice(2, -1),
      verdict: cells[cells.length - 1],
      fails: row.querySelector("em") !== null,
      isSolution: row.querySelector("strong") !== null,
    };
  };

  /** The edges of a plot's bars, within a picture of 200 by 112. */
  const PLOT = { left: 36, right: 196, top: 14, bottom: 82 };

  /** A limit further above the highest bar would shrink the bars to slivers, so it stays off the axis. */
  const MAX_LIMIT_RATIO = 4;

  /**
   * @param {string} tag
   * @param {Record<string, string | number>} attributes
   * @param {...(Node | string)} children
   */
  const shape = (tag, attributes, ...children) => {
    const created = document.createElementNS("http://www.w3.org/2000/svg", tag);
    Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, String(value)));
    created.append(...children);
    return created;
  };

  class Knob {
    /** @param {HTMLTableElement} table */
    constructor(table) {
      const [header, ...rows] = table.rows;
      const headings = cellTexts(header);
      this.label = headings[1].replace(/\s\(ms\)$/, "");
      this.figureNames = headings.slice(2, -1);
      this.limits = [...header.cells].slice(2, -1).map(cell => Number(cell.dataset.limit ?? 0));
      this.commandPattern = table.caption?.querySelector("code")?.textContent ?? "";
      this.file = table.dataset.file;
      this.runs = rows.map(readRun);

      const initial = this.runs.find(run => run.isSolution) ?? this.runs[0];
      this.design = initial.design;
      this.initialPosition = this.runsOfDesign().indexOf(initial);
      this.slider = element("input", {
        type: "range",
        max: String(this.runsOfDesign().length - 1),
        value: String(this.initialPosition),
        ariaLabel: this.label,
        oninput: () => this.update(),
      });
      this.setting = element("b", {});
      this.results = element("div", { role: "status" });
      this.command = element("code", {});
    }

    /** @returns {KnobRun[]} */
    runsOfDesign() {
      return this.runs.filter(run => run.design === this.design);
    }

    /** @returns {HTMLElement} */
    render() {
      this.update();
      const copy = element("button", { type: "button", className: "copy" }, "Copy");
      const listing = element("div", { className: "content" },
        element("div", { className: "bar" }, "Repeat this run (needs a clone)", copy),
        element("pre", {}, this.command));
      return element("form", { className: "knob", autocomplete: "off", onsubmit: event => event.preventDefault() },
        this.designChoice(),
        element("label", {}, `${this.label}: `, this.setting, this.slider),
        this.results,
        element("div", { className: "listingblock" }, listing));
    }

    /** @returns {HTMLElement} */
    designChoice() {
      const designs = [...new Set(this.runs.map(run => run.design))];
      const choices = designs.map(design => {
        const radio = element("input", { type: "radio", name: "design", value: design, checked: design === this.design });
        radio.addEventListener("change", () => {
          this.design = design;
          this.update();
        });
        return element("label", {}, radio, design);
      });
      return element("fieldset", { ariaLabel: "design", hidden: designs.length === 1 }, ...choices);
    }

    /** @returns {void} */
    update() {
      const run = this.runsOfDesign()[this.slider.valueAsNumber];
      const setting = `${run.millis} ms${run.isSolution ? ` (as in ${this.file})` : ""}`;
      this.setting.textContent = setting;
      this.slider.ariaValueText = setting;
      this.command.textContent = this.commandPattern.replace("DESIGN MS", `${run.design} ${run.millis}`);
      const figures = this.figureNames.map((name, column) => element("div", {},
        element("dt", {}, name),
        element("dd", {}, run.figures[column] || "none"),
        element("dd", {}, this.plot(column, run))));
      this.results.replaceChildren(
        element("dl", {}, ...figures),
        element("p", {}, "verdict: ", element("b", { className: run.fails ? "fault" : "" }, run.verdict)));
    }

    /**
     * Draws one bar per position of the slider. All designs share a scale, so that they can be compared.
     * @param {number} column
     * @param {KnobRun} selected
     * @returns {SVGElement}
     */
    plot(column, selected) {
      const { left, right, top, bottom } = PLOT;
      const limit = this.limits[column];
      const largest = Math.max(...this.runs.map(run => Number(run.figures[column])));
      const drawnLimit = limit <= MAX_LIMIT_RATIO * largest ? limit : 0;
      const highest = Math.ceil(Math.max(1, drawnLimit, largest));
      const pitch = (right - left) / this.runsOfDesign().length;
      /** @param {number} value */
      const yOf = value => bottom - (bottom - top) * value / highest;
      const description = `${this.figureNames[column]} by ${this.label}${limit > 0 ? `, with the limit of ${limit}` : ""}`;
      const plot = shape("svg", { class: "knob-plot", viewBox: "0 0 200 112", role: "img", "aria-label": description },
        shape("path", { d: `M${left} ${top}V${bottom}H${right}` }),
        ...[0, highest].map(value => shape("text", { x: left - 4, y: yOf(value) + 4, "text-anchor": "end" }, String(value))),
        shape("text", { x: (left + right) / 2, y: bottom + 26, "text-anchor": "middle" }, `${this.label} (ms)`));
      this.runsOfDesign().forEach((run, position) => {
        const x = left + position * pitch;
        const y = Math.min(bottom - 1, yOf(Number(run.figures[column])));
        const bar = shape("rect", { x: x + 1, y, width: pitch - 2, height: bottom - y });
        bar.classList.toggle("selected", run === selected);
        bar.classList.toggle("fails", run.fails);
        plot.append(bar);
        if (position % 2 === this.initialPosition % 2) {
          plot.append(shape("text", { x: x + pitch / 2, y: bottom + 12, "text-anchor": "middle" }, run.millis));
        }
      });
      if (drawnLimit > 0) {
        plot.append(
          shape("path", { class: "limit", d: `M${left} ${yOf(limit)}H${right}` }),
          shape("text", { class: "limit", x: left + 4, y: yOf(limit) - 4 }, `limit ${limit}`));
      } else if (limit > 0) {
        const corner = { class: "limit", x: right, y: top - 2, "text-anchor": "end" };
        plot.append(shape("text", corner, `limit ${limit}, off the scale`));
      }
      return plot;
    }
  }

  for (const table of document.querySelectorAll("table")) {
    if (table.classList.contains("knob-runs")) {
      const scroller = table.closest(".scroll") ?? table;
      const allRuns = element("details", { className: "knob-table" }, element("summary", {}, "All runs as a table"));
      scroller.before(new Knob(table).render(), allRuns);
      allRuns.append(scroller);
    }
  }
}
