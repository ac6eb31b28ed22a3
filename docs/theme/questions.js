"use strict";
// Lets the reader answer a quiz before its answers unfold, and unfolds all answers for printing.
{
  /** @param {HTMLDetailsElement} answer one that begins with "Yes" or "No" */
  const offerChoices = answer => {
    const correct = answer.querySelector(".content")?.textContent?.trim() ?? "";
    const result = Object.assign(document.createElement("b"), { role: "status" });
    const choices = Object.assign(document.createElement("div"), { className: "choices" });
    for (const word of ["Yes", "No"]) {
      const choice = Object.assign(document.createElement("button"), { type: "button", textContent: word });
      choice.addEventListener("click", () => {
        result.textContent = correct.startsWith(word) ? "The checker agrees." : "The checker disagrees.";
        answer.open = true;
      });
      choices.append(choice);
    }
    choices.append(result);
    answer.before(choices);
  };

  const answers = [...document.querySelectorAll("details")].filter(each => each.matches("article li > details"));
  answers.filter(answer => answer.closest(".quiz")).forEach(offerChoices);

  addEventListener("beforeprint", () => {
    const folded = [...answers, ...document.querySelectorAll(".fine-print")].filter(each => !each.hasAttribute("open"));
    folded.forEach(each => each.toggleAttribute("open", true));
    addEventListener("afterprint", () => folded.forEach(each => each.toggleAttribute("open", false)), { once: true });
  });
}
