import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: {
      eqeqeq: ["error", "smart"],
      "max-lines": ["error", { max: 400, skipBlankLines: true, skipComments: true }],
      "no-eval": "error",
      "no-var": "error",
      "prefer-const": "error",
    },
  },
  {
    // TypeScript resolves the names in the product's source, and simlab those in a scenario's script.
    files: ["src/**", "scenarios/**", "tests/data/**"],
    rules: { "no-undef": "off" },
  },
  {
    files: ["tests/Agreement/**"],
    languageOptions: { globals: globals.nodeBuiltin },
  },
];
