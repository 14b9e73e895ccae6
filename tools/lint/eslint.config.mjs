// ESLint has its own npm packages, because its parser needs an older TypeScript than the pages use.
import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

export default [
  js.configs.recommended,
  ...typescript.configs.recommended,
  // Tests run in Node.js and pass functions to the browser.
  { languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
