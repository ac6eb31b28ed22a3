// The messages between servers that are on their way, and what the user can do to each.

const MAX_MESSAGES_LISTED = 100;

/** @param {Session} session */
function setUpMessages(session) {
  const list = element("ul", { class: "rows" });
  const hint = element("p", { class: "help" }, "Click a message, or pause, to act on it.");
  byId("messages").append(hint, list);

  let listed = "";
  session.onMoment((run, state) => {
    const flying = flightsAt(run, session.player).filter(flight => !flight.isDropped).map(flight => flight.id);
    const ids = [...new Set(flying)].filter(id => !run.involvesClient(run.messages[id])).slice(-MAX_MESSAGES_LISTED);
    if (`${state.revision} ${ids}` !== listed) {
      listed = `${state.revision} ${ids}`;
      replaceRows(list, ids.map(id => messageRow(session, run, id)), byId("messages-title"));
    }
  });
  list.addEventListener("pointerdown", () => session.player.pause());
}

/**
 * @param {Session} session
 * @param {Run} run
 * @param {number} id
 */
function messageRow(session, run, id) {
  const message = run.messages[id];
  const fate = message.fault === NONE ? "" : ` (${run.texts[message.fault]})`;
  const text = `${run.name(message.from)} → ${run.name(message.to)}: ${describeMessage(run, message)}${fate}`;
  return element("li", { "data-message": id },
    element("span", { class: "text", title: run.texts[message.body] }, text),
    button("Deliver", () => session.enqueue(() => deliver(session, id))),
    ["Drop", "Delay", "Duplicate"].map(type =>
      button(type, () => session.enqueue(() => session.send({ type, message: id })))));
}

/**
 * Ends a message's delay, and moves the cursor to its arrival.
 * @param {Session} session
 * @param {number} id
 */
async function deliver(session, id) {
  await session.send({ type: "Deliver", message: id });
  const { run, player } = session;
  const arrival = run?.messages[id].ends.find(end => end > player.index);
  if (!run || arrival === undefined) {
    throw new Error("That message does not arrive soon. If its receiver is paused, resume it.");
  }
  player.seekTime(run.time(arrival));
}

/**
 * Replaces a list's rows. If one had the keyboard's focus, the list's heading gets it.
 * @param {HTMLElement} list
 * @param {HTMLElement[]} rows
 * @param {HTMLElement} heading
 */
function replaceRows(list, rows, heading) {
  if (list.contains(document.activeElement)) {
    heading.focus({ preventScroll: true });
  }
  setChildren(list, rows);
}
