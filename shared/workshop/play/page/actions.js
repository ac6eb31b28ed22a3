// The list of the user's actions. Going back and changing it is how to try something else.

/** @param {Session} session */
function setUpActions(session) {
  const { player } = session;
  const list = element("ol", { class: "rows" });
  const hint = element("p", { class: "help" }, "An action happens at the cursor's time.");
  const removeLater = button("Remove later actions", () => session.enqueue(() => session.send({ type: "RemoveLater" })));
  byId("actions").append(hint, list, element("div", { class: "controls" }, removeLater));

  /** @type {(action: PageState["actions"][number], position: number) => HTMLElement} */
  const row = ({ time, text, isIdle }, position) => element("li", {},
    button(formatTime(time), () => goTo(session, time), { class: "link when", title: "Go to this moment" }),
    element("span", { class: "text" }, abbreviate(text, SUMMARY_LENGTH),
      isIdle && element("b", { class: "idle" }, " (no effect)")),
    button("Remove", () => session.enqueue(() => session.send({ type: "Remove", action: position })), { class: "link" }));

  let listed = "";
  session.onMoment((_, { actions }) => {
    if (JSON.stringify(actions) !== listed) {
      listed = JSON.stringify(actions);
      const hasGrown = actions.length > list.children.length;
      replaceRows(list, actions.map(row), byId("actions-title"));
      if (hasGrown) {
        list.scrollTop = list.scrollHeight;
      }
    }
    actions.forEach(({ time }, position) => list.children[position].classList.toggle("later", time > player.time));
    removeLater.hidden = actions.every(({ time }) => time <= player.time);
    hint.hidden = actions.length > 0;
  });
}

/**
 * @param {Session} session
 * @param {number} time
 */
function goTo(session, time) {
  session.player.pause();
  session.enqueue(() => session.seek(time));
}
