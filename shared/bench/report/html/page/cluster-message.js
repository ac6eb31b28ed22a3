// Shows the named fields of one message, below the picture.

class MessageCard {
  element = element("div", { class: "message-card", tabindex: 0, role: "group", "aria-label": "A message's fields" });

  /**
   * @param {Run} run
   * @param {number} id a message, or NONE
   */
  show(run, id) {
    if (id === NONE) {
      setChildren(this.element, element("span", { class: "field-name" }, "Point at a message, or tap it, to see its fields."));
      return;
    }
    const { type, from, to, body } = run.messages[id];
    setChildren(this.element,
      element("div", {}, element("b", {}, abbreviate(run.texts[type], VALUE_LENGTH)), ` ${run.name(from)} → ${run.name(to)}`),
      payloadOf(run.texts[body]).map(({ name, value }) =>
        element("span", { class: "field", ...messageFieldAttributes(id, name) },
          element("span", { class: "field-name" }, abbreviate(name, VALUE_LENGTH)), " ", longText(value))));
  }
}
