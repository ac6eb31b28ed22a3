import css from "@eslint/css";
import js from "@eslint/js";

export default [
  { ignores: ["docs/theme/book.js"] }, // older than these rules
  { ...js.configs.recommended, files: ["**/*.js"] },
  {
    files: ["**/*.js"],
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
  {
    // The oldest browsers that docs/setup.adoc names are from 2023. Safari knows user-select only as -webkit-user-select.
    files: ["**/*.css"],
    plugins: { css },
    language: "css/css",
    rules: {
      "css/use-baseline": ["error", {
        available: 2023,
        // A page works without these.
        allowAtRules: ["page"],
        allowProperties: [
          "accent-color", "hanging-punctuation", "paint-order", "print-color-adjust", "scrollbar-width",
          "text-size-adjust", "text-wrap",
        ],
        allowPropertyValues: { "break-after": ["avoid"] },
      }],
    },
  },
];
