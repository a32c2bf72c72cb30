// A topic's tab with its Iceberg table.
import { html } from './vendor/preact-htm.js'
import { get } from './api.js'
import { Advice, Answer, bytes, Command, Copy, count, number, operands, Paged, time, useAnswer } from './parts.js'
import { sum } from './topic-state.js'

const TABLES = 'api/v1/tables'

/** Each request reads the object store, and the list reads it for every table. */
const REFRESH_MS = 30000
const LIST_REFRESH_MS = 600000

const STYLES = { converting: 'good-text', stopped: 'bad-text', off: 'soft' }

const utc = ms => ms === 0 ? '–' : `${time(ms).slice(0, 19)} UTC`

/** Resolves to null if there is no such table. */
const describe = table => get(`${TABLES}?${new URLSearchParams({ table })}`).catch(error => {
  if (error.status !== 404) throw error
  return null
})

export const TopicTable = ({ topic, query: { build }, at }) => html`<${Build} key=${build} topic=${topic} build=${build} at=${at} />`

/** Shows the build of that number, or else the newest. */
function Build({ topic, build, at }) {
  const name = build ? `${topic}@${build}` : topic
  const state = useAnswer(() => describe(name), [name], REFRESH_MS)
  return html`<${Answer} state=${state} what="the table">${table => table
    ? html`<${Overview} table=${table}>${(build || table.summary.build > 1) && html`<${OtherBuilds} topic=${topic} shown=${table.summary} at=${at} />`}</>
      <${Gaps} partitions=${table.partitions} />
      ${Object.keys(table.columns).length > 0 && html`<${Columns} columns=${table.columns} /><${Readers} name=${table.summary.name} />`}`
    : build ? html`<div class="card"><p class="long">There is no table ${name}. <a href=${at}>Go to the newest build</a></p></div>`
    : html`<div class="card">
      <p>This topic has no Iceberg table; the command below creates one if the cluster has a <code>storage.url</code> and a <code>table.url</code>.</p>
      <${Command} words=${['topic', 'alter', ...operands(topic), '--config', 'remote.storage.enable=true', '--config', 'table.mode=append']} /></div>`}</>`
}

const behind = partitions => partitions.length === 0 || partitions.some(one => one.logEndOffset === null) ? 'unknown'
  : number(sum(partitions, one => Math.max(0, one.logEndOffset - one.nextOffset)))

function Overview({ table: { summary: { name, state, problem, totals, updatedMs }, completeMs, partitions, location }, children }) {
  const tile = (value, what) => html`<div class="tile"><b>${value}</b><span>${what}</span></div>`
  return html`<div class="card">
    <h2 class="long">Table ${name}: <span class=${STYLES[state] || 'warn-text'}>${state}</span></h2>
    ${problem && html`<div class=${state === 'stopped' ? 'state bad' : 'state warn'} role="status">
      <div class="long"><${Advice} text=${problem[0].toUpperCase() + problem.slice(1)} /></div></div>`}
    <div class="tiles">
      ${tile(number(totals.rows), 'rows')}
      ${tile(number(totals.badRows), 'rows with a _kafka.error')}
      ${state !== 'off' && tile(behind(partitions), 'offsets behind')}
      ${tile(number(totals.gapOffsets), 'offsets in gaps')}
      ${tile(bytes(totals.bytes), `in ${count(totals.files, 'file')}`)}
    </div>
    <p>Last rows added: ${utc(updatedMs)}${state !== 'off' && ` · Last caught up with the uploaded records: ${utc(completeMs)}`}</p>
    ${location && html`<p class="soft long">Location: <span class="mono">${location}</span></p>`}
    ${children}
    <${Command} words=${['table', 'describe', ...operands(name)]} /></div>`
}

function OtherBuilds({ topic, shown, at }) {
  const { answer, error } = useAnswer(() => get(TABLES), [topic, shown.build], LIST_REFRESH_MS)
  if (error) return html`<p class="soft long">The other builds could not be listed: ${error.message}</p>`
  const others = (answer ? answer.tables : []).filter(one => one.name.split('@')[0] === topic && one.build !== shown.build)
  return others.length > 0 && html`<p class="long">Other builds: ${others.map(({ name, build }, i) => html`${i > 0 && ', '}${name === topic
    ? html`<a href=${at}>${name} (newest)</a>` : html`<a href=${`${at}?build=${build}`}>${name}</a>`}`)}</p>`
}

function Gaps({ partitions }) {
  const gaps = partitions.flatMap(({ partition, gaps }) => gaps.map(gap => ({ partition, ...gap })))
  return gaps.length > 0 && html`<div class="card"><h2>Gaps</h2>
    <p class="soft">The records at these offsets may be missing from the table.</p>
    <${Paged} what="a reason" rows=${gaps} id=${gap => `${gap.partition}:${gap.fromOffset}`} text=${gap => gap.reason} columns=${[
      { name: 'Partition', show: gap => gap.partition },
      { name: 'Offsets', show: gap => `${number(gap.fromOffset)} to ${number(gap.toOffset - 1)}` },
      { name: 'Found', show: gap => utc(gap.foundMs) },
      { name: 'Reason', show: gap => html`<span class="long">${gap.reason}</span>` }
    ]} /></div>`
}

const Columns = ({ columns }) => html`<div class="card"><h2>Columns</h2>
  <${Paged} what="a column" rows=${Object.entries(columns)} id=${([path]) => path} text=${([path]) => path} columns=${[
    { name: 'Column', show: ([path]) => html`<span class="mono long">${path}</span>` },
    { name: 'Type', show: ([, type]) => html`<span class="long">${type}</span>` }
  ]} /></div>`

/** The catalog's URL is the one by which the browser has reached the node, which may not know that address. */
function Readers({ name }) {
  const catalog = new URL('iceberg', location.href).href
  const readers = {
    'PyIceberg and Polars': ['from pyiceberg.catalog import load_catalog',
      `table = load_catalog(uri="${catalog}").load_table(("topics", "${name}"))`, 'print(table.scan(limit=5).to_polars())'],
    Spark: ['spark.sql.catalog.barnabas=org.apache.iceberg.spark.SparkCatalog', 'spark.sql.catalog.barnabas.type=rest',
      `spark.sql.catalog.barnabas.uri=${catalog}`, `SELECT * FROM barnabas.topics.\`${name}\``]
  }
  return html`<div class="card"><h2>Query the table</h2>${Object.entries(readers).map(([label, lines]) => html`
    <div class="row apart"><span class="grow">${label}</span><${Copy} text=${lines.join('\n')} /></div><pre tabindex="0">${lines.join('\n')}</pre>`)}</div>`
}
