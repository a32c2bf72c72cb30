// What several pages are made of.
import { html, render, useEffect, useLayoutEffect, useRef, useState } from './vendor/preact-htm.js'
import { typedValue } from './api.js'

export const number = value => value === undefined || value === null ? '–' : value.toLocaleString('en-US')

export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`

/** A KB has 1024 bytes, as in the commands and in typed sizes. */
export function bytes(value) {
  if (value === undefined || value < 0) return '–'
  const units = ['B', 'KB', 'MB', 'GB', 'TB']
  let unit = 0
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024
    unit++
  }
  return `${value < 10 && unit ? value.toFixed(1) : Math.round(value)} ${units[unit]}`
}

/** A time as all pages write it, in UTC. A number beyond the range of dates, such as a timestamp in nanoseconds, stays a number. */
export const time = ms => Number.isNaN(new Date(ms).getTime()) ? String(ms) : new Date(ms).toISOString().replace('T', ' ').replace('Z', '')

export function duration(ms) {
  const [size, name] = [[86400000, 'day'], [3600000, 'hour'], [60000, 'minute'], [1000, 'second']].find(([size]) => ms >= 2 * size || ms === size)
    || [1, 'millisecond']
  return count(Math.round(ms / size), name)
}

/** JSON with a line for each value; anything else as it is. Numbers keep all their digits, which JSON.parse would not. */
export function pretty(text) {
  try {
    JSON.parse(text)
  } catch {
    return text
  }
  let depth = 0
  const line = () => `\n${'  '.repeat(depth)}`
  return (text || '').replace(/"(?:[^"\\]|\\.)*"|[{[]\s*[}\]]|[{}[\],:]|\s+/g, token => {
    switch (token) {
      case '{': case '[': depth++; return token + line()
      case '}': case ']': depth--; return line() + token
      case ',': return token + line()
      case ':': return ': '
      default: return token.startsWith('"') ? token : token.replace(/\s+/g, '')
    }
  })
}

const RETRY_MS = 2000

/** The answer to a question that is asked again and again while the page is looked at, and after a failure in any case. */
export function useAnswer(question, inputs = [], everyMs = 0) {
  const [state, setState] = useState({})
  useEffect(() => {
    let gone = false
    let timer
    const again = ms => { if (ms && !gone) timer = setTimeout(ask, ms) }
    const ask = () => question()
      .then(answer => { gone || setState({ answer }); again(everyMs) })
      .catch(error => { gone || setState(before => ({ answer: before.answer, error })); again(everyMs || RETRY_MS) })
    ask()
    return () => { gone = true; clearTimeout(timer) }
  }, inputs)
  return state
}

/** What an answer is made into; until it comes, what the page waits for or why it does not come. */
export const Answer = ({ state: { answer, error }, what, children }) => html`<div>
  <${Failure} error=${error} isAgain />
  ${answer !== undefined ? children(answer) : !error && html`<p class="soft waits" role="status">Waiting for ${what} …</p>`}</div>`

/** @param isAgain whether the question is asked again, unless it was wrong */
export const Failure = ({ error, isAgain }) => error
  ? html`<div class="error" role="alert">${error.message}${isAgain && !(error.status < 500) ? `${/[.!?]$/.test(error.message) ? '' : '.'} Retrying …` : ''}</div>` : null

/** A page's heading, with its main actions beside it. */
export const Title = ({ text, children }) => html`<div class="title"><h1 class="name">${text}</h1>${children}</div>`

/** A sentence of a node, whose commands are in single quotes and whose pages of the manual are paths. */
export const Advice = ({ text }) => text.split(/('barnabas [^']*'|docs\/[\w/-]+\.md(?:#[\w-]+)?)/).map((part, i) => i % 2 === 0 ? part
  : part.startsWith('docs/') ? html`<a href=${part.replace('docs/', 'manual/').replace('.md', '.html')}>the manual</a>` : html`<code>${part.slice(1, -1)}</code>`)

/** Says what a page lacks while nodes do not answer. */
export const Silent = ({ nodes, lacks }) => nodes.length > 0 && html`<div class="state warn" role="status">
  ${nodes.length > 1 ? 'Nodes' : 'Node'} ${nodes.join(', ')} ${nodes.length > 1 ? 'are' : 'is'} not responding, so ${lacks} may be missing here. Retrying …</div>`

/**
 * A field to type in or to choose from. What stands in it belongs to whoever types: a page that is drawn again changes the
 * field only as long as nobody has begun to. `onType` is told each letter, `onSet` what was entered; when that fails the field
 * keeps it and says why. When `onSet` resolves to false, as a cancelled `confirmAction` does, the field shows `value` again.
 */
export function Field({ of = 'input', label, value, onType, onSet, children, ...rest }) {
  const field = useRef(null)
  const settled = useRef()
  const [refusal, setRefusal] = useState()
  const text = String(value ?? '')
  useLayoutEffect(() => {
    if (settled.current !== undefined && field.current.value !== settled.current) return
    if (field.current.value !== text) field.current.value = text
    settled.current = field.current.value
  }, [text])
  const typed = () => {
    if (!onType) return
    settled.current = field.current.value
    onType(settled.current)
  }
  const set = async () => {
    if (!onSet) return
    const before = settled.current
    settled.current = field.current.value
    try {
      if (await onSet(settled.current) === false && field.current) settled.current = field.current.value = text
      setRefusal(undefined)
    } catch (error) {
      settled.current = before
      setRefusal(error)
    }
  }
  const drawn = html`<${of} ...${rest} ref=${field} onInput=${typed} onChange=${set} aria-invalid=${refusal ? 'true' : undefined}>${children}</${of}>
    ${refusal && html`<span class="bad-text" role="alert">${refusal.message}</span>`}`
  return label ? html`<label class="field"><span>${label}</span>${drawn}</label>` : drawn
}

/** A time to type in, or to paste from a table. */
export const TimeField = ({ value, onSet, ...rest }) => html`<${Field} ...${rest} placeholder="2026-12-24 18:00" size="23"
  value=${value === undefined ? '' : time(value)} onSet=${async text => {
    if (!text.trim()) throw new Error('Enter a time, such as 2026-12-24 18:00.')
    return onSet(Number(await typedValue({ time: text })))
  }} />`

/** Characters that a terminal would act on, or that a reader cannot see or tell from a space. */
const INVISIBLE = /(?! )[\p{Cc}\p{Cf}\p{Z}]/u

const escaped = letter => [...new TextEncoder().encode(letter)].map(byte => `\\x${byte.toString(16).padStart(2, '0')}`).join('')

/** Quotes a word for bash and zsh. */
export const shell = word => /^(?!=)[\w.,:=@%+/-]+$/.test(word) ? word
  : INVISIBLE.test(word) ? `$'${[...word].map(letter => INVISIBLE.test(letter) || /['\\!]/.test(letter) ? escaped(letter) : letter).join('')}'`
  : `'${word.replaceAll("'", "'\\''")}'`

/** Marks the positional arguments of a command, all of them if any is a name. */
export const operands = (...names) => names.map(name => ({ operand: String(name) }))

/** Returns the words for an option whose value is a name or other free text. */
export const option = (name, value) => /^[-@]/.test(value) ? [`${name}=${value}`] : [name, String(value)]

/** Operands stay where they are, unless one of them looks like an option. */
function commandLine(words) {
  const names = words.filter(word => word.operand !== undefined)
  const ordered = names.some(word => word.operand.startsWith('-')) ? [...words.filter(word => !names.includes(word)), '--', ...names] : words
  return ['barnabas', ...ordered].map(word => shell(String(word.operand ?? word))).join(' ')
}

/** Browsers give navigator.clipboard only to pages of https and of localhost. */
async function toClipboard(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text)
  const fill = event => {
    event.clipboardData.setData('text/plain', text)
    event.preventDefault()
  }
  document.addEventListener('copy', fill)
  const isCopied = document.execCommand('copy')
  document.removeEventListener('copy', fill)
  if (!isCopied) throw new Error('The browser did not copy the text.')
}

/** A button that copies a text, and says so for a moment. */
export function Copy({ text }) {
  const [outcome, setOutcome] = useState()
  useEffect(() => {
    const timer = outcome && setTimeout(setOutcome, 3000)
    return () => clearTimeout(timer)
  }, [outcome])
  const copy = () => toClipboard(text).then(() => 'Copied', () => 'Select it to copy').then(says => setOutcome({ text, says }))
  return html`<button type="button" onClick=${copy}>${outcome && outcome.text === text ? outcome.says : 'Copy'}</button>`
}

export const NoCommand = () => html`<div class="command">There is no CLI command for this action, because the name cannot be written on a command line.</div>`

/** The line that does the same in a terminal. `words` may also be a list of several commands' words; `input` is a line for its standard input. */
export function Command({ words, input }) {
  const commands = Array.isArray(words[0]) ? words : [words]
  // A shell cannot pass a NUL character.
  if (commands.flat().some(word => String(word.operand ?? word).includes('\0'))) return html`<${NoCommand} />`
  const line = (input === undefined ? '' : `printf '%s\\n' ${shell(input)} | `) + commands.map(commandLine).join(' && ')
  return html`<div class="command"><span>CLI command</span><code>${line}</code><${Copy} text=${line} /></div>`
}

/**
 * Asks in a modal dialog before an action that destroys data or lowers durability, and runs it there. Cancel has the focus.
 * Resolves to whether the action was done.
 *
 * @param title the question
 * @param loses what will be lost, as text or html
 * @param details further html, such as a preview
 * @param words the equivalent command, as for `Command`
 * @param label the text of the button that runs the action
 * @param typed where data are destroyed: the name that has to be typed first
 * @param refusal why the action is not possible now; the dialog then only says so
 * @param run the action; if its promise fails, the dialog stays open and shows the reason
 */
export function confirmAction({ run, ...texts }) {
  if (document.querySelector('dialog')) return Promise.resolve(false)
  const dialog = document.body.appendChild(document.createElement('dialog'))
  const close = () => dialog.close()
  let outcome = false
  const attempt = () => {
    const running = Promise.resolve().then(run)
    outcome = running.then(() => true, () => false)
    return running.then(close)
  }
  dialog.setAttribute('aria-labelledby', 'dialog-title')
  dialog.setAttribute('aria-describedby', 'dialog-loses')
  render(html`<${Confirmation} ...${texts} attempt=${attempt} close=${close} />`, dialog)
  dialog.showModal()
  dialog.scrollTop = 0
  addEventListener('hashchange', close)
  return new Promise(resolve => dialog.addEventListener('close', () => {
    removeEventListener('hashchange', close)
    render(null, dialog)
    dialog.remove()
    resolve(outcome)
  }))
}

function Confirmation({ title, loses, details, words, label, typed, refusal, attempt, close }) {
  const [entered, setEntered] = useState('')
  const [{ isRunning, error }, setProgress] = useState({})
  const wanted = typed !== undefined && (INVISIBLE.test(typed) || !typed.trim()) ? 'yes' : typed
  const isAllowed = !refusal && !isRunning && (wanted === undefined || entered.trim() === wanted.trim())
  const submit = event => {
    event.preventDefault()
    if (!isAllowed) return
    setProgress({ isRunning: true })
    attempt().catch(error => setProgress({ error }))
  }
  // A button that is `disabled` would lose the focus while the action runs.
  return html`<form onSubmit=${submit}>
    <h2 id="dialog-title">${title}</h2>
    <div id="dialog-loses">${refusal ? html`<div class="error" role="alert">${refusal}</div>` : html`<div class="loses">${loses}</div>`}</div>
    ${details}
    ${words && html`<${Command} words=${words} />`}
    ${wanted !== undefined && !refusal && html`<${Field} label=${html`Type <b class="name">${wanted}</b> to confirm`}
      autocomplete="off" autocapitalize="off" spellcheck=${false} onType=${setEntered} />`}
    <div class="buttons"><${Failure} error=${error} />
      <button type="button" autofocus onClick=${close}>${isRunning ? 'Close' : 'Cancel'}</button>
      ${!refusal && html`<button class="danger" aria-disabled=${String(!isAllowed)}>${label}${isRunning ? ' …' : ''}</button>`}
    </div></form>`
}

/**
 * On a narrow screen the cells of a row follow each other like words, and a column that `isDetail` is left out. The `id` of a row
 * keeps the selection and the focus in it. A column without a `name` has the heading `unseen` for screen readers.
 */
export const Table = ({ columns, rows, id, empty = 'None' }) => rows.length === 0
  ? html`<p class="soft">${empty}</p>`
  : html`<div class="scroll"><table>
      <thead><tr>${columns.map(column => html`<th class=${column.right ? 'right' : ''}>
        ${column.name || html`<span class="unseen">${column.unseen || 'Actions'}</span>`}</th>`)}</tr></thead>
      <tbody>${rows.map(row => html`<tr key=${id(row)}>
        ${columns.map(column => html`<td class=${column.right ? 'right' : ''} data-name=${column.name} data-detail=${column.isDetail}><div>${column.show(row)}</div></td>`)}</tr>`)}</tbody>
    </table></div>`

export const PAGE_SIZE = 50
const SEARCHED_ABOVE = 10

/** The buttons to the previous and the next rows of a long list. */
export function Pager({ skip, total, onMove }) {
  const step = (label, to) => html`<button aria-disabled=${String(to < 0 || to >= total)} onClick=${() => to >= 0 && to < total && onMove(to)}>${label}</button>`
  return total > PAGE_SIZE && html`<div class="row apart">${step('Previous', skip - PAGE_SIZE)}${step('Next', skip + PAGE_SIZE)}
    <span class="soft" role="status">${number(skip + 1)} to ${number(Math.min(total, skip + PAGE_SIZE))} of ${number(total)}</span></div>`
}

/** A `Table` that gets pages when it is long, and a field to search in the `text` of its rows. */
export function Paged({ what, rows, text, empty, ...table }) {
  const [{ wanted, from }, setView] = useState({ wanted: '', from: 0 })
  const found = rows.filter(row => text(row).toLowerCase().includes(wanted.toLowerCase()))
  const skip = from < found.length ? from : 0
  return html`<div class="paged">${(rows.length > SEARCHED_ABOVE || wanted) && html`<div class="fields">
      <${Field} type="search" label=${`Find ${what}`} value=${wanted} onType=${typed => setView({ wanted: typed, from: 0 })} /></div>`}
    <${Table} ...${table} rows=${found.slice(skip, skip + PAGE_SIZE)} empty=${wanted ? 'Nothing matches the search.' : empty} />
    <${Pager} skip=${skip} total=${found.length} onMove=${to => setView({ wanted, from: to })} /></div>`
}

/** A form with its command. It closes when `submit` has succeeded, unless that resolves to false, and else shows the reason. */
export function Form({ label, help, words, submit, close, children }) {
  const form = useRef()
  const [{ isRunning, error }, setProgress] = useState({})
  useLayoutEffect(() => form.current.elements[0].focus(), [])
  const send = event => {
    event.preventDefault()
    if (isRunning) return
    setProgress({ isRunning: true })
    Promise.resolve().then(submit).then(isDone => isDone === false ? setProgress({}) : close(), error => setProgress({ error }))
  }
  return html`<form class="inset" ref=${form} onSubmit=${send}><p class="soft long">${help}</p><div class="fields">${children}</div>
    <${Failure} error=${error} />
    <div class="row"><button class="main" aria-disabled=${String(Boolean(isRunning))}>${label}</button><button type="button" onClick=${close}>Close</button></div>
    ${words && html`<${Command} words=${words} />`}</form>`
}

/** The theme in force, `light` or `dark`, for what is drawn without the style sheet. */
function useTheme() {
  const [theme, setTheme] = useState(document.documentElement.dataset.theme)
  useEffect(() => {
    const changed = () => setTheme(document.documentElement.dataset.theme)
    addEventListener('themechange', changed)
    return () => removeEventListener('themechange', changed)
  }, [])
  return theme
}

const STEPS = Array.from({ length: 16 }, (_, i) => [1, 2, 5].map(step => step * 10 ** i)).flat()

/** Lines over time. */
export function Chart({ at, series, height = 170 }) {
  const box = useRef(null)
  const plot = useRef()
  const theme = useTheme()
  const hasData = Boolean(at && at.length > 1)
  const data = () => [at.map(ms => ms / 1000), ...series.map(one => one.values)]
  useEffect(() => {
    if (!hasData) return
    const style = getComputedStyle(document.documentElement)
    const colours = ['--accent', '--warn'].map(name => style.getPropertyValue(name).trim())
    const soft = style.getPropertyValue('--soft').trim()
    const line = style.getPropertyValue('--line').trim()
    const axis = { stroke: soft, grid: { stroke: line, width: 1 }, ticks: { stroke: line, width: 1 } }
    const clock = seconds => time(seconds * 1000).slice(0, 19)
    plot.current = new window.uPlot({
      width: box.current.clientWidth,
      height,
      tzDate: seconds => window.uPlot.tzDate(new Date(seconds * 1000), 'Etc/UTC'),
      scales: { y: { range: (u, least, most) => [0, Math.max(1, most * 1.1)] } },
      series: [{ label: 'time (UTC)', value: (u, at) => at === null ? '–' : clock(at) }, ...series.map((one, i) => ({
        label: one.name, stroke: colours[i], width: 2, dash: i > 0 ? [6, 5] : undefined, fill: `${colours[i]}18`, value: (u, v) => v === null ? '–' : one.show(v)
      }))],
      axes: [
        { ...axis, space: 80, values: (u, at, i, space, step) => at.map(seconds => clock(seconds).slice(11, step < 60 ? 19 : 16)) },
        { ...axis, size: 70, incrs: STEPS, values: (u, values) => values.map(series[0].show) }
      ],
      cursor: { y: false }
    }, data(), box.current)
    const resize = () => plot.current.setSize({ width: box.current.clientWidth, height })
    window.addEventListener('resize', resize)
    return () => { window.removeEventListener('resize', resize); plot.current.destroy() }
  }, [theme, hasData])
  useEffect(() => { if (hasData) plot.current.setData(data()) }, [at && at[at.length - 1]])
  return html`<div>${!hasData && html`<p class="soft">Collecting data for the chart …</p>`}<div ref=${box}></div></div>`
}
