// The inputs for a request's value: one for JSON, or one for each field of a service's request.

class RequestValue {
  element = element("span", { class: "request-value" });
  #whole = element("input", { type: "text", "aria-label": "Value, as JSON", spellcheck: "false" });
  /**
   * Each name is JSON, with its quotes. This is null unless the request is a service's.
   * @type {{name: string, isText: boolean, input: HTMLInputElement}[] | null}
   */
  #fields = null;

  constructor() {
    this.element.append(this.#whole);
  }

  /**
   * The inputs stay if the fields do, and so does the focus.
   * @param {string} example JSON, or empty
   * @param {boolean} isOfService
   */
  prefill(example, isOfService) {
    if (!isOfService) {
      this.#whole.value = example;
      this.#whole.disabled = example === "";
      return;
    }
    const samples = jsonFields(example);
    if (!this.#fields || !this.hasFieldsOf(example)) {
      this.#fields = samples.map(([name]) => ({ name, isText: false, input: element("input", { type: "text", spellcheck: "false" }) }));
      setChildren(this.element, this.#fields.map(({ name, input }) => element("label", {}, unquote(name), input)));
    }
    this.#fields.forEach((field, position) => {
      const [, sample] = samples[position];
      field.isText = sample.startsWith('"');
      field.input.value = field.isText ? unquote(sample) : sample;
    });
  }

  /**
   * A saved source may have changed a request's fields.
   * @param {string} example
   */
  hasFieldsOf(example) {
    return !this.#fields || this.#fields.map(({ name }) => name).join() === jsonFields(example).map(([name]) => name).join();
  }

  /** An empty field is left out. One that is no valid JSON is sent as text, so that the server can say what it needs. */
  get json() {
    if (!this.#fields?.length) {
      return this.#whole.value;
    }
    const filled = this.#fields
      .filter(({ input }) => input.value !== "")
      .map(({ name, isText, input: { value } }) => `${name}:${isText || !isJson(value) ? JSON.stringify(value) : value}`);
    return `{${filled}}`;
  }
}

/** @param {string} text */
function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
