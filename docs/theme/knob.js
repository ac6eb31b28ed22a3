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

  class Knob {
    /** @param {HTMLTableElement} table */
    constructor(table) {
      const [header, ...rows] = table.rows;
      const headings = cellTexts(header);
      this.label = headings[1].replace(/\s\(ms\)$/, "");
      this.figureNames = headings.slice(2, -1);
      this.commandPattern = table.caption?.querySelector("code")?.textContent ?? "";
      this.runs = rows.map(readRun);

      const initial = this.runs.find(run => run.isSolution) ?? this.runs[0];
      this.design = initial.design;
      this.slider = element("input", {
        type: "range",
        max: String(this.runsOfDesign().length - 1),
        value: String(this.runsOfDesign().indexOf(initial)),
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
        element("div", { className: "bar" }, "Repeat this run", copy),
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
      const setting = `${run.millis} ms${run.isSolution ? " (the solution)" : ""}`;
      this.setting.textContent = setting;
      this.slider.ariaValueText = setting;
      this.command.textContent = this.commandPattern.replace("DESIGN MS", `${run.design} ${run.millis}`);
      const figures = this.figureNames.map((name, column) => element("div", {},
        element("dt", {}, name),
        element("dd", {}, run.figures[column] || "none", this.bars(column, run))));
      this.results.replaceChildren(
        element("dl", {}, ...figures),
        element("p", {}, "verdict: ", element("b", { className: run.fails ? "fault" : "" }, run.verdict)));
    }

    /**
     * Draws one bar per position of the slider. All designs share a scale, so that they can be compared.
     * @param {number} column
     * @param {KnobRun} selected
     * @returns {HTMLElement}
     */
    bars(column, selected) {
      const highest = Math.max(...this.runs.map(run => Number(run.figures[column])));
      const bars = this.runsOfDesign().map(run => {
        const bar = element("span", { title: `${run.millis} ms: ${run.figures[column]}` });
        bar.style.height = `${100 * Number(run.figures[column]) / highest}%`;
        bar.classList.toggle("selected", run === selected);
        bar.classList.toggle("fault", run.fails);
        return bar;
      });
      return element("div", { className: "knob-bars", ariaHidden: "true" }, ...bars);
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
