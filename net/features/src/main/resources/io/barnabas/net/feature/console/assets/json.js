// JSON in colors, and with parts that can be folded. It works on the text, since JSON.parse would round large numbers.
import { html, useState } from './vendor/preact-htm.js'
import { pretty } from './parts.js'

/** Beyond this length, coloring a value would make the page slow. */
const LONGEST = 100000

/** No cell shows more than this. */
const LONGEST_LINE = 300

const TOKENS = /("(?:[^"\\]|\\.)*"?\s*:?|-?\d[\d.eE+-]*|true|false|null)/

const styleOf = token => token.startsWith('"') ? /"\s*:$/.test(token) ? 'json-name' : 'json-text' : /^[-\d]/.test(token) ? 'json-number' : 'json-word'

const colored = text => text.split(TOKENS).map((part, i) => i % 2 === 0 ? part : html`<span class=${styleOf(part)}>${part}</span>`)

function isJson(text) {
  try {
    return text.length <= LONGEST && typeof JSON.parse(text) === 'object'
  } catch {
    return false
  }
}

/** A value in one line. `shown` makes control characters visible. */
export const JsonLine = ({ text, shown }) => isJson(text) ? [colored(shown(text.slice(0, LONGEST_LINE))), shown(text.slice(LONGEST_LINE))] : shown(text)

const depthOf = line => line.search(/\S/)

/** A value with a line for each field. An object or an array has a button that folds it. */
export function JsonTree({ text, shown }) {
  const [folded, setFolded] = useState(new Set())
  if (!isJson(text)) return html`<pre tabindex="0">${shown(pretty(text))}</pre>`
  const lines = pretty(text).split('\n')
  const toggle = at => setFolded(before => new Set(before.has(at) ? [...before].filter(one => one !== at) : [...before, at]))
  const drawn = []
  for (let at = 0; at < lines.length; at++) {
    const start = at
    const line = lines[start]
    const isFolded = folded.has(start)
    if (isFolded) while (depthOf(lines[++at]) > depthOf(line));
    drawn.push(html`<span key=${start}>${/[{[]$/.test(line) && html`<button class="fold" aria-expanded=${String(!isFolded)}
      aria-label=${`Fold ${line.replace(/[\s":{[]/g, '') || 'the value'}`} onClick=${() => toggle(start)}></button>`}${colored(shown(line))}${
      isFolded && ` … ${lines[at].trim()}`}${at < lines.length - 1 && '\n'}</span>`)
  }
  return html`<pre class="json" tabindex="0">${drawn}</pre>`
}
