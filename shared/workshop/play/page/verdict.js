// The verdict. The server runs ahead of the cursor, so a run that has not been judged shows only what has happened.

/** @param {Session} session */
function setUpVerdict(session) {
  let shown = "";
  const update = () => {
    if (!session.state) {
      return;
    }
    const known = knownSoFar(session, session.state);
    const key = [session.state.revision, known.verdict, known.anomalies.length, known.exception].join();
    if (key !== shown) {
      shown = key;
      showVerdict(session, session.state, known);
    }
  };
  session.addEventListener("state", update);
  session.player.addEventListener("move", update);
}

/**
 * @param {Session} session
 * @param {PageState} state
 */
function knownSoFar({ run, player }, state) {
  const knowsAll = !run || state.isJudged || !state.canAdvance && player.time >= player.until;
  const anomalies = state.anomalies.filter(({ time }) => knowsAll || time <= player.time);
  const isFailureAhead = state.verdict === "fail" && !anomalies.some(({ fails }) => fails);
  const exception = run ? firstException(run) : NONE;
  /** @type {PageState["verdict"]} */
  const verdict = isFailureAhead ? "" : state.verdict;
  return { verdict, anomalies, exception: exception <= player.index ? exception : NONE };
}

/** @type {WeakMap<Run, number>} */
const firstExceptions = new WeakMap();

/**
 * The cursor moves in every frame, and a run may have 300,000 events.
 * @param {Run} run
 */
function firstException(run) {
  const first = firstExceptions.get(run) ?? run.events.findIndex((_, index) => run.isException(index));
  firstExceptions.set(run, first);
  return first;
}

/**
 * @param {Session} session
 * @param {PageState} state
 * @param {ReturnType<typeof knownSoFar>} known
 */
function showVerdict(session, { diagnosis, notes, actions, canUndo }, { verdict, anomalies, exception }) {
  const headline = { "": "", pass: "This run passes.", fail: "This run fails.", vacuous: "This run is vacuous." }[verdict];
  const { until } = session.player;
  const [place, time] = verdict === "fail" ? ["the broken step", Math.min(diagnosis.time, until)] : ["its end", until];
  const link = linkButton(`Go to ${place}, at ${formatTime(time)}`, () => goTo(session, time));
  const undo = linkButton("Undo", () => session.enqueue(() => undoRemoval(session)));
  const [gravest, ...others] = anomalies.toSorted((a, b) => Number(b.fails) - Number(a.fails)).map(showAnomaly);
  const idle = actions.filter(({ isIdle }) => isIdle).map(({ text }) => text);
  byId("verdict").className = `notice ${verdict}`;
  setChildren(byId("verdict"),
    verdict !== "" && element("p", {}, element("b", {}, headline), " ", link),
    diagnosis.preface !== "" && element("p", {}, diagnosis.preface),
    gravest ?? null,
    diagnosis.lines.length > 0 && showDiagnosis(diagnosis),
    others.length > 0 && element("details", {}, element("summary", {}, `Show ${counted(others.length, "more finding")}`), others),
    session.run && exception !== NONE && verdict !== "fail" && element("p", {}, describeEvent(session.run, exception)),
    verdict === "pass" && idle.length > 0 && element("p", {}, longText(
      `No effect, so not tested: ${idle.join("; ")}. Let a message arrive while a fault lasts, with Skip 1 s.`)),
    notes.map(note => element("p", {}, note)),
    canUndo && element("p", {}, "You have removed actions. ", undo));
}

/** @param {PageState["anomalies"][number]} anomaly */
function showAnomaly({ type, text, fails }) {
  return element("p", { class: "anomaly" }, element("b", {}, fails ? type : `note: ${type}`), ": ", longText(text));
}

/** @param {PageState["diagnosis"]} diagnosis */
function showDiagnosis({ lines, isSpoiler }) {
  return element("details", {},
    element("summary", {}, isSpoiler ? "Show why. It may give the bug away." : "Show why"),
    element("pre", { class: "diagnosis" }, lines.join("\n")));
}

/** @param {Session} session */
async function undoRemoval(session) {
  session.player.pause();
  await session.send({ type: "Undo" });
  session.player.seekTime(session.state?.actions.at(-1)?.time ?? 0);
}
