// Plays a chapter's recorded scenario in the cluster view, one captioned step at a time.
// EmbeddedScenarios.java joins this file to the view's script, and Recording.java describes the data.

/** @typedef {{text: string, isYes: boolean}} RecordedQuestion */
/** @typedef {{action: string, outcome: string, from: number, until: number, question: RecordedQuestion | null}} RecordedStep */
/** @typedef {{label: string, file: string, steps: RecordedStep[], data: RunData}} RecordedRun */
/** @typedef {{fields: string[], runs: RecordedRun[]}} Recording */

/** @typedef {{run: number, time: number, results: string[]}} ScenarioState what a slide's other window shows too */

class ScenarioPlayer {
  #view;
  #runs;
  #run;
  #stepButtons;
  /** @type {Map<RecordedStep, HTMLElement>} */
  #captions;
  /** @type {HTMLElement[]} for each caption, whether the reader's answer was right */
  #results = [];
  #isMirroring = false;
  /** @type {Set<RecordedStep>} those whose question the reader has been shown */
  #asked = new Set();
  /** The step in which the cursor was after its previous move. */
  #previousStep = 0;
  /** @type {number[]} the events at which one server sends a message to another */
  #serverSends = [];
  #counter = element("p", { class: "scenario-counter" });
  #next = button("", () => this.#playStep(this.#upcomingStep), { class: "scenario-next" });

  /**
   * @param {Recording} recording
   * @param {number} number tells the scenarios of a page apart
   */
  constructor({ fields, runs }, number) {
    this.#view = new ClusterView({ label: `The cluster of scenario ${number}`, fields });
    this.#runs = runs;
    this.#run = runs[0];
    this.#stepButtons = this.#run.steps.map((_, index) =>
      button(String(index + 1), () => this.#skipToEndOf(index), { "aria-label": `Result of step ${index + 1}` }));
    this.#captions = new Map(runs.flatMap(run => run.steps).map(step => [step, this.#captionOf(step)]));
    this.element = element("div", { class: "scenario-player" },
      element("div", { class: "scenario-bar" },
        element("div", { class: "scenario-switch", role: "radiogroup", "aria-label": "Node to run" },
          runs.map(run => this.#option(run, `scenario-${number}`))),
        element("div", { class: "scenario-steps" }, this.#next, this.#stepButtons)),
      element("div", { class: "scenario-captions", "aria-live": "polite" }, [...this.#captions.values()]),
      this.#counter,
      this.#view.element);
    this.#view.player.addEventListener("move", () => this.#stopAtQuestion());
    this.#view.player.addEventListener("move", () => this.#draw());
    this.#show(this.#run);
    this.#view.player.addEventListener("move", () => this.#share());
    this.element.addEventListener("mirror", event => this.#mirror(/** @type {CustomEvent<ScenarioState>} */ (event).detail));
  }

  #share() {
    if (!this.#isMirroring) {
      const results = this.#results.map(result => result.textContent ?? "");
      const detail = { run: this.#runs.indexOf(this.#run), time: this.#view.player.time, results };
      this.element.dispatchEvent(new CustomEvent("played", { detail, bubbles: true }));
    }
  }

  /** @param {ScenarioState} state */
  #mirror(state) {
    this.#isMirroring = true;
    this.#view.player.pause();
    if (this.#run !== this.#runs[state.run]) {
      this.element.querySelectorAll("input")[state.run].checked = true;
      this.#show(this.#runs[state.run]);
    }
    this.#results.forEach((result, index) => announce(result, state.results[index]));
    this.#view.player.seekTime(state.time);
    this.#isMirroring = false;
  }

  /** Shows the result of the decisive step until the page has been printed. */
  prepareToPrint() {
    const { time } = this.#view.player;
    const decisive = this.#run.steps.findIndex(step => step.question);
    this.#skipToEndOf(decisive >= 0 ? decisive : this.#run.steps.length - 1);
    addEventListener("afterprint", () => this.#view.player.seekTime(time), { once: true });
  }

  get #currentStep() {
    return Math.max(0, this.#run.steps.findLastIndex(step => step.from <= this.#view.player.time));
  }

  get #isStepOver() {
    return this.#view.player.time >= this.#run.steps[this.#currentStep].until;
  }

  /** The step that the main button plays. Once the last step is over, that is the first again. */
  get #upcomingStep() {
    const isLast = this.#currentStep === this.#run.steps.length - 1;
    const movesOn = this.#isStepOver || (this.#view.player.isPlaying && !isLast);
    return (this.#currentStep + (movesOn ? 1 : 0)) % this.#run.steps.length;
  }

  /**
   * @param {RecordedRun} run
   * @param {string} name of the group of radio buttons
   */
  #option(run, name) {
    const radio = element("input", { type: "radio", name, autocomplete: "off" });
    radio.checked = run === this.#run;
    radio.addEventListener("change", () => this.#switchTo(run));
    return element("label", {}, radio, element("span", {}, run.label, " ", element("small", {}, run.file)));
  }

  /**
   * Shows the same step in another run: its result if the step is over, and otherwise its beginning.
   * @param {RecordedRun} run
   */
  #switchTo(run) {
    const step = run.steps[this.#currentStep];
    const time = this.#isStepOver ? step.until : step.from;
    this.#view.player.pause();
    this.#show(run);
    this.#view.player.seekTime(time);
  }

  /** @param {RecordedRun} run */
  #show(run) {
    this.#run = run;
    const shown = new Run(run.data);
    this.#serverSends = shown.messages.filter(message => !shown.involvesClient(message)).map(message => message.sent);
    this.#view.show(shown, { from: run.steps[0].from, until: run.steps[run.steps.length - 1].until });
  }

  /** @param {RecordedStep} step */
  #captionOf(step) {
    const { action, outcome, question } = step;
    const result = element("span");
    this.#results.push(result);
    /** @param {boolean} isYes */
    const answer = isYes => {
      result.textContent = isYes === question?.isYes ? "You were right. " : "Not as you predicted. ";
      this.#asked.add(step);
      this.#next.focus({ preventScroll: true });
      this.#playStep(this.#run.steps.indexOf(step));
    };
    return element("p", {},
      element("span", {}, withCode(action), " "),
      element("b", {}, result, withCode(outcome)),
      question && element("span", { class: "choices" },
        element("strong", {}, question.text), button("Yes", () => answer(true)), button("No", () => answer(false))));
  }

  /**
   * The first time, it stops before a step that has a question.
   * @param {number} index
   */
  #playStep(index) {
    const step = this.#run.steps[index];
    this.#view.player.pause();
    this.#view.player.seekTime(step.from);
    if (step.question && !this.#asked.has(step)) {
      this.#asked.add(step);
    } else {
      this.#view.player.play(step.until);
    }
  }

  /** The view's own Play button runs through all steps, but must not pass a question that has not been asked. */
  #stopAtQuestion() {
    const previous = this.#previousStep;
    const current = this.#currentStep;
    this.#previousStep = current;
    // At a high speed, one move can cross several steps.
    const unasked = this.#run.steps.findIndex((step, index) =>
      index > previous && index <= current && step.question && !this.#asked.has(step));
    if (unasked >= 0 && this.#view.player.isPlaying) {
      this.#playStep(unasked);
    }
  }

  /** @param {number} index */
  #skipToEndOf(index) {
    this.#view.player.pause();
    this.#view.player.seekTime(this.#run.steps[index].until);
  }

  #draw() {
    const current = this.#currentStep;
    this.#stepButtons.forEach((each, index) => each.setAttribute("aria-current", index === current ? "step" : "false"));
    this.#captions.forEach((caption, step) => caption.classList.toggle("current", step === this.#run.steps[current]));
    this.element.classList.toggle("step-over", this.#isStepOver);
    const { index, time, isPlaying } = this.#view.player;
    this.element.classList.toggle("step-ahead", !isPlaying && time === this.#run.steps[current].from);
    announce(this.#counter, `Server messages so far: ${formatCount(this.#serverSends.filter(sent => sent <= index).length)}`);
    announce(this.#next, `Play step ${this.#upcomingStep + 1}`);
  }
}

document.querySelectorAll("script.recording").forEach((script, index) => {
  const player = new ScenarioPlayer(JSON.parse(script.textContent ?? ""), index + 1);
  script.after(player.element);
  addEventListener("beforeprint", () => player.prepareToPrint());
});
