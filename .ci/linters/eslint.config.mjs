// ESLint's recommended rules for all JavaScript of the checkout; see run.
import js from '@eslint/js'
import globals from 'globals'

const CONSOLE = `${process.env.CONSOLE_SOURCES}/**`

export default [
  { ignores: ['**/target/', '**/vendor/', 'chaos-runs/'] },
  js.configs.recommended,
  { rules: { 'no-unused-vars': ['error', { ignoreRestSiblings: true, varsIgnorePattern: '^_$' }] } },
  { ignores: [CONSOLE], languageOptions: { globals: globals.node } },
  // The browser tests contain functions that run in the page.
  { files: [`${CONSOLE}/*.js`, '.ci/console/*.js'], languageOptions: { globals: globals.browser } }
]
