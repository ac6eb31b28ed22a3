import js from "@eslint/js";

export default [
  { ignores: ["docs/theme/book.js"] }, // older than these rules
  js.configs.recommended,
  {
    languageOptions: { sourceType: "script" },
    rules: {
      // A page's scripts share their top-level names. tsc checks those across files.
      "no-undef": "off",
      "no-unused-vars": ["error", { vars: "local" }],
      curly: "error",
      eqeqeq: "error",
      "no-var": "error",
      "prefer-const": "error",
      "no-restricted-properties": [
        "error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML"].map(property =>
          ({ property, message: "What a node wrote must stay text. Use element() or textContent." })),
      ],
    },
  },
];
