// Lets the reader play a page's puzzle. Every position and every verdict comes from the site's build.

/**
 * @typedef {object} PuzzleData
 * @property {number} version
 * @property {string} goal
 * @property {string} hint
 * @property {string} defence
 * @property {string[]} nodes
 * @property {string[]} cutLink two nodes, or none
 * @property {string[]} fields
 * @property {Record<string, number>} budget
 * @property {PuzzleGraph[]} designs
 */

const PUZZLE_VERSION = 1;
const FIRST_ATTEMPT = 0;
const SOLUTION = 1;
const DESIGN_LABELS = ["First attempt", "Solution"];
/** The version, the design, and then the choices. */
const PUZZLE_ADDRESS = /^#play1-([01])((?:\.\d+)*)$/;
const MESSAGE_MOVES = ["DELIVER", "DROP", "DUPLICATE"];

class PuzzlePlayer {
  #data;
  #storageKey;
  #view;
  #walk;
  #radios;
  #design = FIRST_ATTEMPT;
  #solved = element("span", { class: "puzzle-solved", hidden: "" }, "✓ First attempt broken");
  #scope = element("p", { class: "puzzle-scope" });
  #moves = element("div", { class: "puzzle-moves", role: "group", "aria-label": "Your moves" });
  #results = element("ul", { class: "puzzle-results", "aria-label": "Replies, by recipient" });
  #status = element("div", { class: "puzzle-status", role: "status" });
  #undo = button("Undo", () => this.#go(this.#design, this.#walk.choices.slice(0, -1)));
  #help = element("span", {}, button("Hint", () => this.#showHint()), button("Show me", () => this.#showNextMove()));

  /**
   * @param {string} name
   * @param {PuzzleData} data
   */
  constructor(name, data) {
    this.#data = data;
    this.#storageKey = `gossip-glomers/1/solved/${name}`;
    this.#view = new ClusterView({ label: "The cluster of the puzzle", fields: data.fields, isStill: true });
    this.#walk = new PuzzleWalk(data.designs[FIRST_ATTEMPT], []);
    this.#radios = data.designs.map(() => element("input", { type: "radio", name: "puzzle", autocomplete: "off" }));
    this.#radios.forEach((radio, design) => radio.addEventListener("change", () => this.#go(design, [])));
    this.elements = [
      element("div", { class: "scenario-bar" },
        element("div", {}, element("p", { class: "puzzle-goal" }, data.goal, " ", this.#solved), this.#scope),
        element("div", { class: "scenario-switch", role: "radiogroup", "aria-label": "Node to break" },
          this.#radios.map((radio, design) => element("label", {}, radio,
            element("span", {}, DESIGN_LABELS[design], " ", element("small", {}, data.designs[design].file)))))),
      element("div", { class: "puzzle-body" },
        this.#view.element,
        element("div", {},
          element("div", { class: "puzzle-tools" }, this.#undo, button("Start again", () => this.#go(this.#design, [])), this.#help),
          this.#moves, this.#status, this.#results)),
    ];
    this.#withStorage(storage => {
      this.#solved.hidden = storage.getItem(this.#storageKey) === null;
    });
    this.#draw();
    this.#followAddress();
    addEventListener("hashchange", () => this.#followAddress());
  }

  /** @param {(storage: Storage) => void} use */
  #withStorage(use) {
    try {
      use(localStorage);
    } catch {
      // A browser may forbid storage. The puzzle works without it.
    }
  }

  #followAddress() {
    const [, design, moves] = PUZZLE_ADDRESS.exec(location.hash) ?? [];
    if (design !== undefined) {
      const choices = moves.split(".").slice(1).map(Number);
      this.#go(Number(design), choices);
      if (this.#walk.choices.length < choices.length) {
        this.#drawStatus(`Move ${this.#walk.choices.length + 1} of this link is not possible. Go on from here, or start again.`);
      }
    }
  }

  /**
   * @param {number} design
   * @param {number[]} choices
   */
  #go(design, choices) {
    const buttons = () => [...this.#moves.querySelectorAll("button")];
    const focused = buttons().findIndex(each => each === document.activeElement);
    this.#design = design;
    this.#walk = new PuzzleWalk(this.#data.designs[design], choices);
    this.#draw();
    if (focused >= 0) {
      (buttons()[focused] ?? buttons().at(-1) ?? this.#undo).focus({ preventScroll: true });
    }
    history.replaceState(null, "", `#play1-${[design, ...this.#walk.choices].join(".")}`);
  }

  /**
   * Only the reader's own last move solves a puzzle, and not a link or "Show me".
   * @param {number} choice
   */
  #make(choice) {
    this.#go(this.#design, [...this.#walk.choices, choice]);
    if (this.#walk.position.verdict) {
      this.#solved.hidden = false;
      this.#withStorage(storage => storage.setItem(this.#storageKey, "yes"));
    }
  }

  #showHint() {
    this.#drawStatus(`${this.#walk.shortestWin() ? "" : "You cannot win from here, so undo or start again. "}${this.#data.hint}`);
  }

  #showNextMove() {
    const choice = this.#walk.shortestWin()?.[0];
    this.#go(this.#design, choice === undefined ? [] : [...this.#walk.choices, choice]);
    if (!this.#walk.position.verdict) {
      this.#drawStatus(`${choice === undefined ? "No further move wins, so we are back at the start. " : ""}Press "Show me" again for the next move.`);
    }
  }

  #draw() {
    const { graph, position } = this.#walk;
    const { data, time } = new WalkEncoder(this.#walk, this.#data);
    this.#view.show(new Run(data), { until: time });
    this.#view.player.seekTime(time);
    this.#radios[this.#design].checked = true;
    this.#help.hidden = this.#design === SOLUTION;
    const shortest = new PuzzleWalk(graph, []).shortestWin();
    announce(this.#scope, shortest
      ? `The shortest win has ${counted(shortest.length, "move")}.`
      : `${this.#data.defence} We explored all ${formatCount(graph.positions.length)} positions, and none wins. That proves nothing beyond this budget of moves.`);
    setChildren(this.#results, position.results.map(index => element("li", {}, graph.results[index])));
    this.#drawMoves();
    this.#drawStatus("");
  }

  #drawMoves() {
    const { graph, position } = this.#walk;
    const moves = position.moves.map((index, choice) => ({ ...graph.moves[index], choice }));
    /** @type {(heading: string, some: typeof moves) => Child} */
    const section = (heading, some) => some.length > 0 && [
      element("p", { class: "puzzle-heading" }, heading),
      [...new Set(some.map(move => move.subject))].map(subject => element("div", { class: "puzzle-row" },
        element("span", {}, subject),
        some.filter(move => move.subject === subject).map(({ action, choice }) =>
          button(action, () => this.#make(choice), { "aria-label": `${subject}: ${action}`, "data-choice": choice })))),
    ];
    const isEndAhead = position.flights.length > 0 && graph.moves.some(move => move.kind === "FINISH");
    setChildren(this.#moves,
      section("Clients", moves.filter(move => move.kind === "REQUEST")),
      section(`Messages in flight${this.#leftOf(MESSAGE_MOVES)}`, moves.filter(move => MESSAGE_MOVES.includes(move.kind))),
      section(`Nodes${this.#leftOf(["TIMER", "CRASH"])}`, moves.filter(move => ["TIMER", "CRASH"].includes(move.kind))),
      section("The judge", moves.filter(move => move.kind === "FINISH")),
      isEndAhead && element("p", { class: "puzzle-heading" }, "You can end the run once no message is in flight."),
      position.verdict !== null && button("Now try the solution", () => this.#go(SOLUTION, []), { class: "puzzle-onward" }));
  }

  /**
   * Returns, for example, " (left: 2 drops)".
   * @param {string[]} kinds
   */
  #leftOf(kinds) {
    const left = kinds.filter(kind => this.#data.budget[kind] > 0).map(kind =>
      counted(this.#data.budget[kind] - this.#walk.moves.filter(move => move.kind === kind).length, kind.toLowerCase()));
    return left.length === 0 ? "" : ` (left: ${left.join(", ")})`;
  }

  /** @param {string} note */
  #drawStatus(note) {
    const { moves, position: { verdict, next } } = this.#walk;
    const last = moves.at(-1);
    setChildren(this.#status,
      verdict && element("div", { class: "puzzle-verdict" },
        element("p", {}, element("b", {}, `In ${counted(moves.length, "move")}, you broke this rule: `), withCode(verdict.rule)),
        element("p", {}, "The judge: ", verdict.evidence)),
      verdict && element("p", { class: "puzzle-heading" }, "To share these moves, copy this page's address."),
      !verdict && next.length === 0 && element("p", { class: "puzzle-note" }, "The run is over, and the rule holds. Undo, or start again."),
      note !== "" && element("p", { class: "puzzle-note" }, withCode(note)),
      last !== undefined && element("p", { class: "puzzle-heading" }, `Move ${moves.length}: ${last.action} (${last.subject})`),
      element("span", { class: "puzzle-spoken" }, this.#describeEffects()));
  }

  /** Says for a screen reader what the last move has changed. */
  #describeEffects() {
    const { graph, position, visited } = this.#walk;
    /** @param {"fields" | "flights" | "results"} part */
    const newIn = part => position[part].filter(index => !(visited.at(-2) ?? position)[part].includes(index));
    return [
      ...newIn("fields").map(index => graph.fields[index]).map(field => `${field.server}'s ${field.name} is now ${field.elements}`),
      ...newIn("flights").map(index => `In flight: ${graph.flights[index].name}`),
      ...newIn("results").map(index => graph.results[index]),
    ].join(". ");
  }
}

/**
 * The data comes as a script, because a page that was opened from a file may not fetch anything.
 * @param {HTMLElement} frame
 * @param {string} name
 */
function loadPuzzle(frame, name) {
  const script = element("script", { src: `puzzle-${name}.js` });
  const fail = () => setChildren(frame, `This puzzle cannot read ${script.getAttribute("src")}. Reload the page to try again.`);
  script.addEventListener("error", fail);
  script.addEventListener("puzzle", event => {
    const data = /** @type {CustomEvent<PuzzleData>} */ (event).detail;
    if (data.version === PUZZLE_VERSION) {
      setChildren(frame, new PuzzlePlayer(name, data).elements);
    } else {
      fail();
    }
  });
  document.head.append(script);
}

for (const paragraph of document.querySelectorAll("[data-puzzle]")) {
  const frame = element("section", { class: "puzzle-player", "aria-label": "Puzzle" }, "Loading the puzzle…");
  paragraph.after(frame);
  const observer = new IntersectionObserver(entries => {
    if (entries.some(entry => entry.isIntersecting)) {
      observer.disconnect();
      loadPuzzle(frame, paragraph.getAttribute("data-puzzle") ?? "");
    }
  }, { rootMargin: "50%" });
  observer.observe(frame);
  const revealIfLinked = () => {
    if (PUZZLE_ADDRESS.test(location.hash)) {
      frame.scrollIntoView();
    }
  };
  addEventListener("hashchange", revealIfLinked);
  revealIfLinked();
}
