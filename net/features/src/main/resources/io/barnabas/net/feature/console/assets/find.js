import { html } from './vendor/preact-htm.js'
import { bytes, Command, Field, number, operands, option, TimeField } from './parts.js'

const FORMATS = { auto: 'Text or schema', text: 'Text', hex: 'Hex', base64: 'Base64', short: 'Short', int: 'Int', long: 'Long', float: 'Float', double: 'Double', schema: 'Schema' }

/** The parts of the records page's query that a search by key takes; undefined until it names a key or a header. */
export function findQuery(topic, criteria) {
  const given = ['key', 'keyFormat', 'header', 'since', 'until', 'limit', 'continue'].filter(name => criteria[name])
  return criteria.key || criteria.header ? { topic, ...Object.fromEntries(given.map(name => [name, criteria[name]])) } : undefined
}

export function FindFields({ criteria, go }) {
  const timeField = (name, label) =>
    html`<${TimeField} label=${label} value=${criteria[name] ? Number(criteria[name]) : undefined} onSet=${ms => go({ [name]: ms })} />`
  return html`
    <${Field} label="Exact key" type="search" placeholder="customer-4711" value=${criteria.key} onSet=${key => go({ key })} />
    <${Field} of="select" label="Key format" value=${criteria.keyFormat ?? 'auto'} onSet=${keyFormat => go({ keyFormat })}>
      ${Object.entries(FORMATS).map(([format, name]) => html`<option value=${format}>${name}</option>`)}</>
    <${Field} label="Header" type="search" placeholder="trace-id=7f3a" value=${criteria.header} onSet=${header => go({ header })} />
    ${timeField('since', 'Since (UTC)')}${timeField('until', 'Until (UTC)')}
    ${(criteria.since || criteria.until) && html`<button onClick=${() => go({ since: undefined, until: undefined })}>Any time</button>`}`
}

/** Why a search may have missed records, other than for its limit. */
export const FindProblems = ({ summary }) => html`
  ${summary?.incomplete.filter(({ reason }) => reason !== 'limit').map(({ partitions, message }) =>
    html`<div class="state warn" role="status">The search is incomplete in ${named(partitions)}: ${message}.</div>`)}
  ${summary?.notes.map(note => html`<div class="state warn" role="status">${note}</div>`)}
  ${summary?.heldBackPartitions.length > 0 && html`<p class="soft">A transaction is open in ${named(summary.heldBackPartitions)}; records after its start are not searched until it ends.</p>`}`

const named = partitions => partitions.length > 5 ? `${number(partitions.length)} partitions` : `partition${partitions.length > 1 ? 's' : ''} ${partitions.join(', ')}`

export const FindSummary = ({ shown, summary, go }) => summary && html`<p class="soft" role="status">
  ${number(shown)} found, ${bytes(summary.scannedBytes)} scanned${summary.skippedBytes > 0 ? `, about ${bytes(summary.skippedBytes)} skipped` : ''}
  ${summary.continue && html` <button onClick=${() => go({ continue: summary.continue })}>Continue the search</button>`}</p>`

export function FindCommand({ query: { topic, key, keyFormat, header, since, until, limit, continue: cursor } }) {
  const options = { '--key-format': keyFormat === 'auto' ? '' : keyFormat, '--header': header, '--limit': limit, '--continue': cursor }
  const times = { '--since': since, '--until': until }
  const given = all => Object.entries(all).filter(([, value]) => value)
  return html`<${Command} words=${['find', ...operands(topic, ...key ? [key] : []),
    ...given(times).flatMap(([name, ms]) => option(name, `@${ms}`)), ...given(options).flatMap(([name, value]) => option(name, value))]} />`
}
