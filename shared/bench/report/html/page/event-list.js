// A list of events that works by keyboard and with a screen reader. It holds one page at a time, to stay fast.

const PAGE_SIZE = 100;
const LIST_KEYS = { ArrowUp: -1, ArrowDown: 1, PageUp: -15, PageDown: 15, Home: -Infinity, End: Infinity };

class EventList {
  #events = [];
  #page = 0;

  /** @param describe returns an event's text */
  constructor(explorer, id, label, describe) {
    this.explorer = explorer;
    this.id = id;
    this.describe = describe;
    this.listbox = element("div", { role: "listbox", tabindex: 0, "aria-label": label });
    this.range = element("span", { class: "help" });
    this.earlier = button("Earlier", () => this.#showPage(this.#page - 1));
    this.later = button("Later", () => this.#showPage(this.#page + 1));
    this.pager = element("div", { class: "controls" }, this.earlier, this.later, this.range);
    this.element = element("div", {}, this.listbox, this.pager);
    this.listbox.addEventListener("click", event => {
      const option = event.target.closest("[role=option]");
      if (option) {
        explorer.select(Number(option.dataset.event));
      }
    });
    this.listbox.addEventListener("keydown", event => {
      if (Object.hasOwn(LIST_KEYS, event.key)) {
        event.preventDefault();
        explorer.select(stepThrough(this.#events, explorer.selected, LIST_KEYS[event.key]));
      }
    });
    explorer.on("select", () => this.#followSelection());
  }

  /** @param events in order */
  show(events) {
    this.#events = events;
    this.element.hidden = events.length === 0;
    this.#showPage(this.#pageOfSelection());
  }

  #pageOfSelection() {
    const rank = firstIndex(this.#events.length, each => this.#events[each] >= this.explorer.selected);
    return Math.floor(clamp(rank, 0, this.#events.length - 1) / PAGE_SIZE);
  }

  #followSelection() {
    if (this.#pageOfSelection() === this.#page) {
      this.#markSelection();
    } else {
      this.#showPage(this.#pageOfSelection());
    }
  }

  #showPage(page) {
    this.#page = page;
    const first = page * PAGE_SIZE;
    const events = this.#events.slice(first, first + PAGE_SIZE);
    setChildren(this.listbox, events.map((index, offset) => this.#option(index, first + offset)));
    this.listbox.scrollTop = 0;
    this.pager.hidden = this.#events.length <= PAGE_SIZE;
    this.earlier.disabled = page === 0;
    this.later.disabled = first + PAGE_SIZE >= this.#events.length;
    this.range.textContent =
      `${formatCount(first + 1)} to ${formatCount(first + events.length)} of ${formatCount(this.#events.length)}`;
    this.#markSelection();
  }

  #option(index, rank) {
    const { run } = this.explorer;
    const attributes = {
      "role": "option",
      "id": `${this.id}-${index}`,
      "class": run.isCulprit(index) ? "culprit" : "",
      "data-event": index,
      "aria-selected": false,
      "aria-posinset": rank + 1,
      "aria-setsize": this.#events.length,
    };
    return element("div", attributes,
      element("span", { class: "time" }, formatTime(run.time(index))),
      element("span", {}, this.describe(index)));
  }

  /** Scrolls only the list, because scrolling the page would take the diagram out of view. */
  #markSelection() {
    const { listbox } = this;
    listbox.querySelector("[aria-selected=true]")?.setAttribute("aria-selected", false);
    listbox.removeAttribute("aria-activedescendant");
    const option = listbox.querySelector(`[data-event="${this.explorer.selected}"]`);
    if (option) {
      option.setAttribute("aria-selected", true);
      listbox.setAttribute("aria-activedescendant", option.id);
      const top = option.offsetTop - listbox.scrollTop;
      if (top < 0 || top + option.offsetHeight > listbox.clientHeight) {
        listbox.scrollTop = option.offsetTop - listbox.clientHeight / 3;
      }
    }
  }
}
