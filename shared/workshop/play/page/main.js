// Sets up the page.

/** @param {Session} session */
async function judge(session) {
  session.player.pause();
  byId("judging").hidden = false;
  try {
    await session.send({ type: "Judge" });
  } finally {
    byId("judging").hidden = true;
  }
  session.player.seekTime(session.player.until);
}

/** @param {Session} session */
function startOver(session) {
  session.player.pause();
  return session.send({ type: "StartOver" }, 0);
}

/** @param {Session} session */
async function saveTest(session) {
  await judge(session);
  const source = await ask("test");
  const test = session.state?.test;
  if (!test) {
    return;
  }
  const file = `${test.className}.java`;
  element("a", { href: URL.createObjectURL(new Blob([source])), download: file }).click();
  const advice = `Move the downloaded \`${file}\` into \`${test.folder}\`, and run \`${test.command}\`.`;
  byId("verdict").append(element("p", {}, withCode(advice)));
}

/** @param {Session} session */
function showState(session) {
  if (!session.state) {
    return;
  }
  const { subject, problem, run, serviceFields } = session.state;
  document.title = `Play ${subject}`;
  announce(byId("subject"), subject);
  announce(byId("problem"), problem && run ? `${problem}\nThe cluster still runs the last version that could start.` : problem);
  byId("save-test").hidden = serviceFields !== null;
  byId("board").hidden = session.run === null;
}

/**
 * A press on a message in the picture leads to its buttons.
 * @param {PointerEvent} event
 */
function pick(event) {
  const flight = event.target instanceof Element ? event.target.closest(".flight") : null;
  if (flight) {
    event.preventDefault();
    const row = byId("messages").querySelector(`[data-message="${flight.getAttribute("data-message")}"]`);
    row?.querySelector("button")?.focus({ preventScroll: true }); // The message's fields must stay in view.
    row?.parentElement?.scrollBy(0, row.getBoundingClientRect().top - row.parentElement.getBoundingClientRect().top);
  }
}

/**
 * The second click of a double click would repeat an action, or hit the row that has moved up under the pointer.
 * Only the buttons that step through time can be pressed in quick succession.
 * @param {MouseEvent} event
 */
function ignoreSecondClick(event) {
  const pressed = event.target instanceof Element ? event.target.closest("button") : null;
  if (event.detail > 1 && pressed && !pressed.matches(".player *, .steps-ahead")) {
    event.preventDefault();
    event.stopPropagation();
  }
}

async function showPage() {
  const session = new Session();
  const { player } = session;
  const skip = () => session.seek(Math.floor(player.time) + MICROS_PER_SECOND);
  byId("view").append(session.view.element);
  byId("view").addEventListener("pointerdown", pick);
  document.addEventListener("click", ignoreSecondClick, { capture: true });
  byId("verbs").append(
    button("Next change", () => session.enqueue(() => goToNextChange(session)), { class: "steps-ahead" }),
    button("Skip 1 s", () => session.enqueue(skip), { class: "steps-ahead" }),
    button("Start over", () => session.enqueue(() => startOver(session))),
    button("Save as test", () => session.enqueue(() => saveTest(session)), { id: "save-test" }),
    button("Judge", () => {
      byId("judging").hidden = false; // Earlier actions may still be under way.
      return session.enqueue(() => judge(session));
    }, { class: "primary" }));
  setUpRequests(session);
  setUpReplies(session);
  setUpFaults(session);
  setUpMessages(session);
  setUpActions(session);
  setUpVerdict(session);
  session.addEventListener("state", () => showState(session));

  await session.start();
  if (session.run && session.state?.verdict === "") {
    player.seekTime(session.state.actions.at(-1)?.time ?? 0);
  }
  if (session.run && session.state?.actions.length === 0 && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
    player.play();
  }
}

showPage();
