// Moves the cursor past heartbeats and other routine traffic, to the next change that matters.

const SECONDS_SEARCHED = 10;

/** @param {Session} session */
async function goToNextChange(session) {
  const { player } = session;
  player.pause();
  const now = player.time;
  const find = () => session.run ? mainChanges(session.run).find(event => event.time > now) : undefined;
  if (!find() && (session.state?.canAdvance || session.state?.isJudged && now >= player.until)) {
    await session.seek(Math.floor(now) + SECONDS_SEARCHED * MICROS_PER_SECOND);
  }
  const next = find();
  player.seekTime(next?.time ?? now);
  if (!next) {
    throw new Error(`Nothing changes in the next ${SECONDS_SEARCHED} seconds. Send a request, or cause a fault.`);
  }
}

/**
 * Returns the changes of roles, labels and logs if the nodes have roles, and otherwise those of all fields.
 * @param {Run} run
 */
function mainChanges(run) {
  const relabelled = new Set(run.labels.map(label => label.event));
  /** @param {Change} change */
  const isOfRole = ({ field, value }) => isRole(run.texts[field], run.texts[value]);
  /** @param {Change} change */
  const isOfLog = ({ field, edit }) => logOf({ name: run.texts[field], isCollection: edit !== null }) !== "";
  const hasRoles = run.changes.some(isOfRole);
  /** @param {Change} change */
  const isMain = change => !hasRoles || isOfRole(change) || isOfLog(change);
  return run.events.filter(({ kind, subject }, index) => relabelled.has(index) || kind === "CHANGE" && isMain(run.changes[subject]));
}
