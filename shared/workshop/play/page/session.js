// The page's side of a session. Command.java lists the commands, and PageState.java describes the reply.

const POLL_MILLIS = 500;
const SERVER_GONE = "The server does not answer. Start play again, and open its new address.";

/**
 * @typedef {object} PageState
 * @property {number} revision
 * @property {string} subject
 * @property {string} problem
 * @property {RunData | null} run
 * @property {number} from
 * @property {number} until
 * @property {boolean} canAdvance
 * @property {boolean} isJudged
 * @property {{type: string, text: string, fails: boolean, time: number}[]} anomalies
 * @property {{preface: string, lines: string[], isSpoiler: boolean, time: number}} diagnosis
 * @property {"" | "pass" | "fail" | "vacuous"} verdict
 * @property {string[]} notes
 * @property {{time: number, text: string, load: boolean, isIdle: boolean}[]} actions
 * @property {boolean} canUndo
 * @property {{operation: string, value: string}[]} examples
 * @property {number} clientsPerNode
 * @property {{className: string, folder: string, command: string} | null} test
 * @property {string[] | null} serviceFields
 */

/** @typedef {{type: string} & Record<string, string | number | boolean | string[]>} PlayCommand */

/**
 * Returns the body of the server's reply, or throws its explanation.
 * @param {string} path
 * @param {RequestInit} options
 */
async function ask(path, options = {}) {
  const response = await fetch(path + location.search, options).catch(() => {
    throw new Error(SERVER_GONE);
  });
  const body = await response.text();
  if (!response.ok) {
    throw new Error(body);
  }
  return body;
}

/** Sends one command at a time, and dispatches a "state" event after each reply. */
class Session extends EventTarget {
  view = new ClusterView({
    label: "Cluster view",
    onFireTimer: (node, timer) => this.act({ type: "FireTimer", node, timer }),
    onPressNode: (node, circle) => openNodeMenu(this, node, circle),
  });
  player = this.view.player;
  /** @type {PageState | null} */
  state = null;
  /** @type {Run | null} */
  run = null;
  #queue = Promise.resolve();
  #pending = 0;
  /** The cursor of the latest command. The server has looked ahead from there. */
  #commandTime = 0;
  #wasAtEnd = false;

  start() {
    this.player.addEventListener("move", () => this.#advanceAtEnd());
    this.player.addEventListener("move", () => this.#playAtEndOfJudgedRun());
    return this.enqueue(() => this.send({ type: "Reload" })).then(() => this.#poll());
  }

  /**
   * Calls a listener when the run has changed, or the cursor has passed an event.
   * @param {(run: Run, state: PageState) => void} listener
   */
  onMoment(listener) {
    let drawn = "";
    this.player.addEventListener("move", () => {
      const { run, state, player } = this;
      const moment = [state?.revision, player.index, state?.actions.findIndex(({ time }) => time > player.time)].join();
      if (run && state && moment !== drawn) {
        drawn = moment;
        listener(run, state);
      }
    });
  }

  /**
   * Does something just after the cursor: a whole number of milliseconds after set-up, unless an event comes first.
   * At an event it acts at once, so that a partition still catches the messages that have just been sent.
   * @param {PlayCommand} command
   */
  act(command) {
    return this.enqueue(() => {
      const { index, time, nextTime, from, until } = this.player;
      const rounded = from + (Math.floor((time - from) / MICROS_PER_MILLI) + 1) * MICROS_PER_MILLI;
      const canWait = time >= until || rounded < nextTime && time !== this.run?.time(index);
      return this.send(command, canWait ? rounded : Math.floor(time) + 1);
    });
  }

  /**
   * Runs a task after the earlier ones, and shows why it failed if it does.
   * @param {() => Promise<void>} task
   */
  enqueue(task) {
    this.#countPending(1);
    this.#queue = this.#queue
      .then(task)
      .then(() => announce(byId("refusal"), ""), problem => announce(byId("refusal"), problem.message))
      .finally(() => this.#countPending(-1));
    return this.#queue;
  }

  /** @param {number} change */
  #countPending(change) {
    this.#pending += change;
    byId("board").setAttribute("aria-busy", String(this.#pending > 0));
    this.#advanceAtEnd();
  }

  /**
   * Sends a command, shows the new run, and moves the cursor to the command's time.
   * @param {PlayCommand} command
   */
  async send(command, time = Math.floor(this.player.time)) {
    this.#commandTime = time;
    /** @type {PageState} */
    const state = JSON.parse(await ask("command", { method: "POST", body: JSON.stringify({ time, command }) }));
    this.state = state;
    this.run = state.run && state.run.events.length > 0 ? new Run(state.run) : null;
    if (this.run) {
      // An idle cluster's clock stands still at its last event, so that it does not run away while the user thinks.
      const lastActive = Math.max(time, this.run.time(this.run.events.length - 1), state.from);
      this.player.isLive = true;
      this.player.time = time;
      this.view.show(this.run, { from: state.from, until: Math.min(state.until, lastActive) }, state.serviceFields);
    }
    this.dispatchEvent(new Event("state"));
  }

  /**
   * Moves the cursor, and has the server continue the run if it ends before that time.
   * @param {number} time
   */
  async seek(time) {
    if (time > this.player.until) {
      await this.send({ type: "Advance" }, time);
    } else {
      this.player.seekTime(time);
    }
  }

  #advanceAtEnd() {
    const { time, until } = this.player;
    if (this.state?.canAdvance && time >= until && until > this.#commandTime && this.#pending === 0) {
      this.enqueue(() => this.send({ type: "Advance" }));
    }
  }

  /** Playing stops at the end of a judged run, so that the verdict stays. Pressing Play there continues the run. */
  #playAtEndOfJudgedRun() {
    const { state, player } = this;
    const wasAtEnd = this.#wasAtEnd;
    this.#wasAtEnd = player.time >= player.until;
    if (!state?.isJudged || !player.isPlaying || !this.#wasAtEnd || this.#pending > 0) {
      return;
    }
    if (wasAtEnd) {
      this.enqueue(() => this.send({ type: "Advance" }, state.until + 1));
    } else {
      player.pause();
    }
  }

  /** Notices a saved source, and the commands of another tab. */
  async #poll() {
    try {
      const revision = Number(await ask("revision"));
      if (this.#pending === 0 && revision > (this.state?.revision ?? NONE)) {
        await this.enqueue(() => this.send({ type: "Reload" }));
      }
    } catch (problem) {
      announce(byId("refusal"), /** @type {Error} */ (problem).message);
    }
    setTimeout(() => this.#poll(), POLL_MILLIS);
  }
}

/**
 * Gives a select its options, unless it has exactly those already. Returns whether they changed.
 * @param {HTMLSelectElement} select
 * @param {string[]} names
 */
function offer(select, names) {
  const isNew = [...select.options].map(option => option.value).join() !== names.join();
  if (isNew) {
    setChildren(select, names.map(name => element("option", {}, name)));
  }
  return isNew;
}

/**
 * @param {Run} run
 * @param {...Endpoint["role"]} roles
 */
function namesWith(run, ...roles) {
  return run.endpointsWith(...roles).map(endpoint => run.name(endpoint));
}
