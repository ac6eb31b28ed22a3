// Shows a lesson plan as slides. A plan is a table with the role "plan": after the time, each filled cell is a slide.
// A link in a cell brings what it points to: a definition on this page, or a chapter's puzzle or scenario in a frame.
(() => {
  "use strict";

  /** @type {Record<string, number>} A presenter's remote control sends Page Up and Page Down. */
  const STEPS = { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 };
  const KINDS = ["question", "exhibit", "exercise"];
  /** A player that would have to be smaller than this scrolls instead. */
  const MIN_SCALE = 0.6;

  /** @typedef {{time: string, kind: string, cell: HTMLElement}} Slide */

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Tag} tag
   * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
   * @param {(Node | string)[]} children
   */
  function create(tag, properties, ...children) {
    const created = Object.assign(document.createElement(tag), properties);
    created.append(...children);
    return created;
  }

  /** @param {Element | null | undefined} parent */
  const copyContents = parent => [...parent?.childNodes ?? []].map(child => child.cloneNode(true));

  /** @param {Slide} slide */
  function contentsOf({ kind, cell }) {
    const link = cell.querySelector("a");
    if (kind !== "exhibit" || !link) {
      return copyContents(cell);
    }
    const id = link.hash.slice(1);
    if (link.pathname !== location.pathname) {
      return [create("iframe", { src: new URL(`?only=${id}`, link.href).href, title: link.text })];
    }
    return [create("h2", {}, link.text), ...copyContents(document.getElementById(id)?.closest("dt")?.nextElementSibling)];
  }

  /**
   * Takes the keys that move the slides before a player or a radio button can.
   * @param {HTMLElement} target
   * @param {(key: string) => void} press
   */
  function captureKeys(target, press) {
    target.addEventListener("keydown", event => {
      if ((event.key in STEPS || event.key === "Escape") && !event.altKey && !event.ctrlKey && !event.metaKey) {
        event.preventDefault();
        event.stopPropagation();
        press(event.key);
      }
    }, { capture: true });
  }

  class Deck {
    #slides;
    #index = 0;
    #stage = create("div", { tabIndex: -1, ariaLive: "polite" });
    #position = create("span", {});
    #dialog = create("dialog", { className: "slides", ariaLabel: "Slides" }, this.#stage,
      create("footer", { className: "choices" }, this.#position,
        this.#button("Previous", "ArrowLeft"), this.#button("Next", "ArrowRight"), this.#button("Close", "Escape")));

    /** @param {HTMLTableElement} plan */
    constructor(plan) {
      this.#slides = [...plan.tBodies[0].rows].flatMap(({ cells: [start, ...cells] }) => cells
        .map((cell, column) => ({ time: start.textContent ?? "", kind: KINDS[column], cell }))
        .filter(slide => slide.cell.textContent?.trim()));
      document.body.append(this.#dialog);
      captureKeys(this.#dialog, key => this.#press(key));
      addEventListener("message", event => {
        if (event.source === this.#stage.querySelector("iframe")?.contentWindow) {
          this.#press(event.data);
        }
      });
    }

    /** Goes on at the slide that was shown last. */
    open() {
      this.#dialog.showModal();
      if (!this.#stage.hasChildNodes()) {
        this.#draw();
      }
    }

    /**
     * @param {string} label
     * @param {string} key
     */
    #button(label, key) {
      return create("button", { onclick: () => this.#press(key) }, label);
    }

    /** @param {string} key */
    #press(key) {
      if (key === "Escape") {
        this.#dialog.close();
      } else if (this.#slides[this.#index + STEPS[key]]) {
        this.#index += STEPS[key];
        this.#draw();
      }
    }

    #draw() {
      const slide = this.#slides[this.#index];
      this.#stage.className = `slide slide-${slide.kind}`;
      this.#stage.replaceChildren(...contentsOf(slide));
      this.#stage.focus();
      this.#position.textContent = `${slide.time} · slide ${this.#index + 1} of ${this.#slides.length}`;
    }
  }

  for (const table of document.querySelectorAll("table")) {
    if (table.matches(".plan")) {
      const deck = new Deck(table);
      const opener = create("button", { onclick: () => deck.open() }, "Show as slides");
      (table.closest(".scroll") ?? table).before(create("p", { className: "choices" }, opener));
    }
  }

  /** Shrinks the page whenever it outgrows its frame. It grows back only with the frame, so that buttons keep their place. */
  function fitToFrame() {
    let scale = 1;
    const shrink = () => {
      const room = innerHeight / document.body.getBoundingClientRect().height;
      scale = Math.max(MIN_SCALE, scale * Math.min(1, room));
      document.body.style.scale = String(scale);
    };
    new ResizeObserver(shrink).observe(document.body);
    addEventListener("resize", () => {
      scale = 1;
      document.body.style.scale = "1";
      shrink();
    });
  }

  // In a slide's frame, a chapter shows one player, once the other scripts have made it.
  addEventListener("DOMContentLoaded", () => {
    const id = new URLSearchParams(location.search).get("only");
    const parts = id ? document.querySelectorAll(`#${CSS.escape(id)}, #${CSS.escape(id)} ~ [class*="-player"]`) : [];
    if (parts.length >= 2) {
      document.documentElement.classList.add("in-slide");
      document.body.replaceChildren(create("article", {}, parts[0], parts[1]));
      fitToFrame();
      // A page that was opened from a file has no origin to name.
      captureKeys(document.documentElement, key => parent.postMessage(key, "*"));
    }
  });
})();
