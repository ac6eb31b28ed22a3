// Lets the reader play a puzzle. Every position, lit line and verdict comes from the site's build.

const MESSAGE_MOVES = ["DELIVER", "DROP", "DUPLICATE"];
const NODE_MOVES = ["TIMER", "SYNC", "CRASH"];
const HELP_WARNING = "This tells you whether the repair is the right one. Press again to go on.";
const PUZZLE_CHANGED = "This puzzle has changed since the link was made, so it begins at the start.";

class PuzzlePlayer {
  #data;
  #onChange;
  #onLeaveDesign;
  #designIndex = 0;
  #walk;
  /** @type {PuzzleView} */
  #view;
  /** Whether the reader has been told that the design is the solution. */
  #isRevealed = false;
  /** Whether the reader has been told that help shows if this repair is the solution. */
  #isWarned = false;
  #title = element("p", { class: "puzzle-title" });
  #goal = element("p", { class: "puzzle-goal", tabindex: -1 });
  #situation = element("p", { class: "puzzle-scope" });
  #note = element("div", { role: "status" });
  #picture = element("div", { class: "puzzle-picture" });
  #legend = element("p", { class: "puzzle-heading puzzle-legend" });
  #code = element("div", { class: "puzzle-code", role: "group", "aria-label": "The nodes' code" });
  #moves = element("div", { class: "puzzle-moves", role: "group", "aria-label": "Your moves" });
  #results = element("ul", { class: "puzzle-results", "aria-label": "Replies" });
  #status = element("div", { class: "puzzle-status", role: "status", tabindex: -1 });
  #onward = element("div", { class: "puzzle-offers" });
  #body = element("div", { class: "puzzle-body" });
  #repairs = element("div", { class: "puzzle-repairs", hidden: "" });
  #undo = button("Undo", () => this.#go(this.#walk.choices.slice(0, -1)));
  #repairTools = element("span", {},
    button("Nothing breaks this", () => this.#judgeClaim()), button("Other repairs", () => this.#offerRepairs()));
  /** These come before all that a move changes, so they stay under the pointer. */
  #tools = element("div", { class: "puzzle-tools" },
    this.#undo,
    button("Start again", () => this.#startAgain()),
    button("Hint", () => this.#help(() => this.#showHint())),
    button("Show me", () => this.#help(() => this.#showNextMove())),
    this.#repairTools);
  #head = element("div", { class: "puzzle-head" }, this.#goal, this.#title);

  /**
   * @param {PuzzleData} data
   * @param {(address: PuzzleAddress) => void} onChange gets each new position, except one that is restored
   * @param {() => void} onLeaveDesign is called before the reader opens another design, or the choice of repairs
   */
  constructor(data, onChange, onLeaveDesign) {
    this.#data = data;
    this.#onChange = onChange;
    this.#onLeaveDesign = onLeaveDesign;
    this.#walk = new PuzzleWalk(this.#design.graph, []);
    setChildren(this.#body,
      element("div", {}, this.#picture, this.#legend, this.#results),
      element("div", {}, this.#code, element("div", { class: "puzzle-play" }, this.#moves, this.#status, this.#onward)));
    const introduction = element("div", { class: "puzzle-introduction" }, this.#situation, this.#tools, this.#note);
    this.elements = [this.#head, introduction, this.#body, this.#repairs];
    this.#tools.addEventListener("click", event => {
      if (event.detail > 1 && this.#note.textContent === HELP_WARNING) {
        event.stopPropagation(); // Halfway through a double click, the reader has not read the warning.
      }
    }, { capture: true });
    this.#draw();
  }

  /** @returns {PuzzleAddress} */
  get address() {
    const { name } = this.#data.heading;
    return { name, design: this.#designIndex, checksum: this.#design.checksum, choices: this.#walk.choices, view: this.#view };
  }

  get #design() {
    return this.#data.designs[this.#designIndex];
  }

  get #hasChoiceOfRepairs() {
    return this.#data.designs.some(design => design.kind === "TEMPTING_REPAIR");
  }

  get #isSolved() {
    return solvedLevels.has(levelKey(this.#data, this.#design));
  }

  get #lacksSolutionsTick() {
    return this.#hasChoiceOfRepairs && !this.#isSolved;
  }

  /**
   * Shows a position, and leaves the focus and the scrolling alone.
   * @param {PuzzleAddress} address
   */
  restore({ design, checksum, choices, view }) {
    const wanted = this.#data.designs.at(design);
    const hasChanged = !wanted || (checksum !== undefined && checksum !== wanted.checksum);
    this.#designIndex = hasChanged ? 0 : design;
    this.#isRevealed = this.#design.kind === "SOLUTION" && !this.#lacksSolutionsTick;
    this.#isWarned = false;
    this.#walk = new PuzzleWalk(this.#design.graph, hasChanged ? [] : choices);
    this.#view = hasChanged ? undefined : view;
    this.#draw();
    if (this.#view === "repairs") {
      this.#drawRepairs();
    } else if (hasChanged) {
      this.#drawNote(PUZZLE_CHANGED);
    } else if (this.#walk.choices.length < choices.length) {
      this.#drawNote(`Move ${this.#walk.choices.length + 1} of this link is not possible. Go on from here, or start again.`);
    }
  }

  /**
   * Shows a position, and takes the reader there.
   * @param {PuzzleAddress} address
   */
  follow(address) {
    this.restore(address);
    this.#onChange(this.address);
    this.#goToGoal();
  }

  /** @param {number} design */
  #open(design) {
    if (design !== this.#designIndex || this.#view === "repairs") {
      this.#onLeaveDesign();
    }
    this.follow({ name: this.#data.heading.name, design, checksum: undefined, choices: [] });
  }

  /** Shows as much of the puzzle as fits, from its top. */
  #goToGoal() {
    this.#goal.focus({ preventScroll: true });
    this.#head.parentElement?.scrollIntoView({ block: "nearest" });
    this.#head.scrollIntoView({ block: "nearest" });
  }

  /** @param {number[]} choices */
  #go(choices) {
    this.#walk = new PuzzleWalk(this.#design.graph, choices);
    this.#view = undefined;
    this.#drawKeepingFocus();
    this.#onChange(this.address);
  }

  #startAgain() {
    this.#isRevealed &&= !this.#lacksSolutionsTick;
    this.#go([]);
  }

  /** If the button with the focus disappears, the focus goes to the move in its place, the way on, or the ending. */
  #drawKeepingFocus() {
    const moves = () => [...this.#moves.querySelectorAll("button")];
    const focused = document.activeElement;
    const place = moves().findIndex(each => each === focused);
    this.#draw();
    /** @param {Element} each */
    const isShown = each => each.getClientRects().length > 0;
    if (focused && !isShown(focused)) {
      const candidates = [moves()[place], place >= 0 && moves().at(-1), this.#onward.querySelector("button, a"), this.#status];
      candidates.filter(each => each instanceof HTMLElement).find(isShown)?.focus({ preventScroll: true });
    }
  }

  /**
   * Only the reader's own last move wins a level, and not a link or "Show me".
   * @param {number} choice
   */
  #make(choice) {
    const choices = [...this.#walk.choices, choice];
    if (new PuzzleWalk(this.#design.graph, choices).position.verdict) {
      solvedLevels.add(levelKey(this.#data, this.#design));
    }
    this.#go(choices);
    this.#scrollToStatus();
  }

  #scrollToStatus() {
    if (this.#onward.hasChildNodes()) {
      this.#onward.scrollIntoView({ block: "nearest" });
    }
    this.#status.scrollIntoView({ block: "nearest" });
  }

  #offerRepairs() {
    if (!this.#hasChoiceOfRepairs) {
      this.#open(this.#data.designs.findIndex(design => design.kind === "SOLUTION"));
      return;
    }
    this.#onLeaveDesign();
    this.follow({ ...this.address, view: "repairs" });
  }

  #drawRepairs() {
    this.#goal.textContent = "Which change repairs this?";
    this.#title.textContent = `Stage ${this.#data.heading.stage}`;
    this.#situation.textContent = `Only one of them is right. Choose one, and attack it to find out. ${spoilerWarning(this.#data)}`;
    setChildren(this.#repairs,
      this.#data.repairLegend !== "" && element("p", {}, withCode(this.#data.repairLegend)),
      repairChoices(this.#data, design => this.#open(design)),
      element("p", {}, button("Back to the first attempt", () => this.#open(0))));
    this.#repairs.hidden = false;
    this.#body.hidden = true;
    this.#tools.hidden = true;
  }

  #judgeClaim() {
    if (this.#design.kind === "SOLUTION") {
      solvedLevels.add(levelKey(this.#data, this.#design));
      this.#revealSolution();
    } else {
      this.#drawNote(`Something does. The shortest win has ${this.#shortestWinLength()}.`);
    }
  }

  #revealSolution() {
    this.#isRevealed = true;
    this.#drawKeepingFocus();
    this.#scrollToStatus();
  }

  /**
   * Every repair warns first, so that the warning does not tell them apart.
   * @param {() => void} helpToWin
   */
  #help(helpToWin) {
    const isUndecided = !this.#repairTools.hidden && !this.#isSolved;
    if (isUndecided && !this.#isWarned) {
      this.#isWarned = true;
      this.#drawNote(HELP_WARNING);
    } else if (this.#design.kind === "SOLUTION") {
      this.#revealSolution();
    } else {
      helpToWin();
    }
  }

  #shortestWinLength() {
    return counted(new PuzzleWalk(this.#design.graph, []).shortestWin()?.length ?? 0, "move");
  }

  #showHint() {
    const warning = this.#walk.shortestWin() ? "" : "You cannot win from here, so undo or start again. ";
    this.#drawNote(`${warning}${this.#design.hint} The shortest win has ${this.#shortestWinLength()}.`);
  }

  #showNextMove() {
    if (this.#walk.position.verdict) {
      this.#drawNote("This position is a win already. Undo, or start again.");
      return;
    }
    const choice = this.#walk.shortestWin()?.[0];
    this.#go(choice === undefined ? [] : [...this.#walk.choices, choice]);
    if (this.#walk.position.verdict) {
      this.#scrollToStatus(); // Until now, the button had to stay under the pointer.
    } else {
      this.#drawNote(`${choice === undefined ? "No further move wins, so we are back at the start. " : ""}Press "Show me" again for the next move.`);
    }
  }

  #draw() {
    const { graph, position } = this.#walk;
    const design = this.#design;
    const isFinished = position.verdict !== null || this.#isRevealed;
    this.#repairs.hidden = true;
    this.#body.hidden = false;
    this.#tools.hidden = false;
    this.#repairTools.hidden = design.kind === "FIRST_ATTEMPT" || !this.#hasChoiceOfRepairs || isFinished;
    this.#goal.textContent = this.#data.goal;
    setChildren(this.#title, `Stage ${this.#data.heading.stage} · ${design.kind === "FIRST_ATTEMPT" ? this.#data.heading.title : `Repair: ${design.title}`} `,
      this.#isSolved && element("span", { class: "puzzle-solved" }, design.kind === "SOLUTION" ? "✓ Found" : "✓ Won"));
    setChildren(this.#situation, withCode(design.setup.situation));
    this.#drawPicture();
    const repairLegend = design.kind === "FIRST_ATTEMPT" ? "" : sentencesAbout(design.code, this.#data.repairLegend);
    setChildren(this.#legend, withCode(`${this.#data.legend} ${repairLegend}`.trim()));
    this.#drawCode(isFinished || design.kind === "FIRST_ATTEMPT");
    setChildren(this.#results, position.results.map(index => element("li", {}, graph.results[index])));
    this.#drawMoves();
    this.#drawStatus();
    this.#drawNote("");
    setChildren(this.#onward, isFinished && onwardOffers(this.#data, design, () => this.#offerRepairs()));
  }

  #drawPicture() {
    const { setup } = this.#design;
    const view = new ClusterView({ label: "The cluster of the puzzle", fields: setup.fields, isStill: true });
    const { data, time } = new WalkEncoder(this.#walk, setup);
    view.show(new Run(data), { until: time });
    view.player.seekTime(time);
    setChildren(this.#picture, view.element);
  }

  /** @param {boolean} namesFile the name of a repair's file would tell whether it is the solution */
  #drawCode(namesFile) {
    const { code } = this.#design;
    const files = namesFile ? `From ${[...new Set(code.map(line => line.file))].join(", ")}. ` : "";
    this.#code.hidden = code.length === 0;
    setChildren(this.#code,
      codeListing(code, this.#walk.litLines),
      element("p", { class: "puzzle-heading" }, `${files}Lines light up when they send, reply or change a field.`));
  }

  #drawMoves() {
    const { graph, position } = this.#walk;
    const moves = position.moves.map((index, choice) => ({ ...graph.moves[index], choice }));
    /** @type {(heading: string, kinds: string[]) => Child} */
    const section = (heading, kinds) => {
      const some = moves.filter(move => kinds.includes(move.kind));
      return some.length > 0 && element("div", { class: kinds === MESSAGE_MOVES ? "puzzle-section" : "puzzle-section short" },
        element("p", { class: "puzzle-heading" }, heading + this.#leftOf(kinds)),
        [...new Set(some.map(move => move.subject))].map(subject => element("div", { class: "puzzle-row" },
          element("span", {}, subject),
          some.filter(move => move.subject === subject).map(({ action, choice }) =>
            button(action, () => this.#make(choice), { "aria-label": `${subject}: ${action}`, "data-choice": choice })))));
    };
    const isEndAhead = position.flights.length > 0 && graph.moves.some(move => move.kind === "FINISH");
    setChildren(this.#moves,
      section("Clients", ["REQUEST"]),
      section("Messages in flight", MESSAGE_MOVES),
      section("Nodes", NODE_MOVES),
      section("The judge", ["FINISH"]),
      isEndAhead && element("p", { class: "puzzle-heading" }, "You can end the run once no message is in flight."));
  }

  /**
   * Returns, for example, " (left: 2 drops)".
   * @param {string[]} kinds
   */
  #leftOf(kinds) {
    const { budget } = this.#design.setup;
    const left = kinds.filter(kind => budget[kind] > 0).map(kind =>
      counted(budget[kind] - this.#walk.moves.filter(move => move.kind === kind).length, kind.toLowerCase()));
    return left.length === 0 ? "" : ` (left: ${left.join(", ")})`;
  }

  /** @param {string} note a reply to one of the tools, or to a link */
  #drawNote(note) {
    setChildren(this.#note, note !== "" && element("p", { class: "puzzle-note" }, withCode(note)));
  }

  #drawStatus() {
    const { verdict, next } = this.#walk.position;
    setChildren(this.#status,
      this.#lastMoveNotice(),
      verdict && this.#winNotice(verdict),
      this.#isRevealed && this.#solutionNotice(),
      !verdict && next.length === 0 && this.#endingNotice());
  }

  /** @param {PuzzleVerdict} verdict */
  #winNotice({ story, rule }) {
    const { explanation } = this.#design;
    const answer = element("details", this.#view === "explanation" ? { open: "" } : {},
      element("summary", {}, "Which line is at fault?"),
      explanation !== "" && element("p", {}, withCode(explanation)),
      element("p", {}, "The rule that you broke: ", element("span", { class: "puzzle-rule" }, ruleWithLinks(rule))),
      element("p", { class: "puzzle-share" }, "To share your moves, copy this page's address."));
    answer.addEventListener("toggle", () => answer.isConnected && this.#shareFolding(answer.open));
    return element("div", { class: "puzzle-verdict" },
      element("p", {}, element("b", {}, `✓ You win in ${counted(this.#walk.moves.length, "move")}. `),
        element("span", { class: "puzzle-story" }, withCode(story))),
      !this.#isSolved
        && element("p", { class: "puzzle-unticked" }, "To get this level's tick, undo the last move and make it yourself."),
      answer);
  }

  /**
   * A slide's other window must unfold the answer too.
   * @param {boolean} isOpen
   */
  #shareFolding(isOpen) {
    if (isOpen !== (this.#view === "explanation")) {
      this.#view = isOpen ? "explanation" : undefined;
      this.#onChange(this.address);
    }
  }

  /** An ending that is no win may still have broken a rule of the task. */
  #endingNotice() {
    const { breach } = this.#walk.position;
    const result = breach
      ? ["The run is over without a win, but it broke another rule. ", ruleWithLinks(breach.rule), " The judge: ", withCode(breach.story)]
      : "The run is over, and the rule holds.";
    return element("p", { class: "puzzle-note" }, result, " Undo, or start again.");
  }

  #solutionNotice() {
    const { explanation, graph } = this.#design;
    return element("div", { class: "puzzle-verdict" },
      element("p", {}, element("b", {}, "✓ This is the solution. "), withCode(explanation)),
      element("p", {}, `We explored all ${formatCount(graph.positions.length)} positions, and none wins. That proves nothing beyond this budget of moves.`),
      this.#lacksSolutionsTick
        && element("p", { class: "puzzle-unticked" }, 'To get its tick, start again and press "Nothing breaks this".'));
  }

  /** Says what the last move did. It repeats the lit lines, for a screen reader and for a narrow screen. */
  #lastMoveNotice() {
    const { moves, effect, position } = this.#walk;
    const last = moves.at(-1);
    const litLines = [...this.#code.querySelectorAll(".lit")].map(line => line.cloneNode(true));
    return last !== undefined && element("div", { class: "puzzle-last-move" },
      element("p", { class: position.verdict ? "puzzle-spoken" : "puzzle-heading" }, `Move ${moves.length}: ${last.action} (${last.subject})`),
      litLines.length > 0 && element("div", { class: "puzzle-listing puzzle-spoken" }, litLines),
      element("p", { class: position.verdict ? "puzzle-effect puzzle-spoken" : "puzzle-effect" }, withCode(effect || "Nothing in the picture changes.")));
  }
}

/**
 * Leaves out the sentences that explain only names which this code lacks.
 * @param {CodeLine[]} code
 * @param {string} legend
 */
function sentencesAbout(code, legend) {
  const used = new Set(code.flatMap(line => line.words).flatMap(word => word.text.split(/\W+/)));
  return legend.split(/(?<=\.) /).filter(sentence => {
    const names = [...sentence.matchAll(/`(\w+)[^`]*`/g)].map(([, name]) => name);
    return names.length === 0 || names.some(name => used.has(name));
  }).join(" ");
}

/**
 * Renders a rule of the task, which is AsciiDoc. All pages of the site are in one folder.
 * @param {string} rule
 */
function ruleWithLinks(rule) {
  return rule.replace(/\b_(.+?)_\b/g, "$1").split(/(xref:\S+?\[.*?\])/).map(part => {
    const [, page, anchor, text] = /^xref:(?:\S*\/)?(\S+?)\.adoc(\S*?)\[(.*)\]$/.exec(part) ?? [];
    return page ? element("a", { href: `${page}.html${anchor}` }, text) : element("span", {}, withCode(part));
  });
}
