// A topic's tab with its Iceberg table, and the list of all tables.
import { html, useState } from './vendor/preact-htm.js'
import { get, kafka, requireDone } from './api.js'
import { Advice, Answer, bytes, Command, Copy, count, Failure, number, operands, Paged, time, useAnswer } from './parts.js'
import { sum, TOPIC_RESOURCE } from './topic-state.js'

const TABLES = 'api/v1/tables'

/** Each request reads the object store, and the list reads it for every table. */
const REFRESH_MS = 30000
const NEW_REFRESH_MS = 3000
const LIST_REFRESH_MS = 600000

const STYLES = { converting: 'good-text', stopped: 'bad-text', off: 'soft' }

const utc = ms => ms === 0 ? '–' : `${time(ms).slice(0, 19)} UTC`

/** Resolves to null if there is no such table. */
const describe = table => get(`${TABLES}?${new URLSearchParams({ table })}`).catch(error => {
  if (error.status !== 404) throw error
  return null
})

/** A table outlasts its topic. */
export function Tables() {
  const state = useAnswer(() => get(TABLES), [], LIST_REFRESH_MS)
  const address = ([topic, build]) => `#/topics/${encodeURIComponent(topic)}/table${build ? `?build=${build}` : ''}`
  return html`<h1>Tables</h1><div class="card"><${Answer} state=${state} what="the tables">${({ tables }) => html`
    <${Paged} what="tables" empty="There are no tables." rows=${tables} id=${one => one.name} text=${one => one.name} columns=${[
      { name: 'Table', show: one => html`<a class="long" href=${address(one.name.split('@'))}>${one.name}</a>` },
      { name: 'State', show: one => html`<span class=${STYLES[one.state] || 'warn-text'}>${one.state}</span>` },
      { name: 'Rows', right: true, show: one => number(one.totals.rows) },
      { name: 'Size', right: true, show: one => bytes(one.totals.bytes) }
    ]} />`}</></div><${Command} words=${['table', 'list']} />`
}

export const TopicTable = ({ query: { build }, ...rest }) => html`<${Build} key=${build} build=${build} ...${rest} />`

const TABLE_SETTINGS = [['remote.storage.enable', 'true'], ['table.mode', 'append']]

function TurnOn({ topic, onDone }) {
  const [failure, setFailure] = useState()
  const configs = TABLE_SETTINGS.map(([name, value]) => ({ name, value, configOperation: 0 }))
  const turnOn = () => kafka('INCREMENTAL_ALTER_CONFIGS', { resources: [{ resourceType: TOPIC_RESOURCE, resourceName: topic, configs }] })
    .then(requireDone).then(onDone, setFailure)
  return html`<div class="card">
    <p>This topic has no Iceberg table that follows it. A table is made from uploaded records, so it also turns on the topic's remote storage.</p>
    <div class="row"><button class="main" onClick=${turnOn}>Turn on the table</button></div><${Failure} error=${failure} />
    <${Command} words=${['topic', 'alter', ...operands(topic), ...TABLE_SETTINGS.flatMap(pair => ['--config', pair.join('=')])]} /></div>`
}

/** Shows the build of that number, or else the one that serves. */
function Build({ topic, build, at, isDeleted }) {
  const name = build ? `${topic}@${build}` : topic
  const [isTurnedOn, setTurnedOn] = useState(false)
  const state = useAnswer(() => describe(name), [name, isTurnedOn], isTurnedOn ? NEW_REFRESH_MS : REFRESH_MS)
  const turnOn = !build && !isDeleted && html`<${TurnOn} topic=${topic} onDone=${() => setTurnedOn(true)} />`
  return html`<${Answer} state=${state} what="the table">${table => table
    ? html`${table.summary.state === 'off' && turnOn}<${Overview} table=${table}>${(build || table.summary.build > 1 || table.details?.rebuild) && html`<${OtherBuilds} topic=${topic} shown=${table.summary} at=${at} />`}</>
      <${Gaps} partitions=${table.partitions} />
      ${Object.keys(table.columns).length > 0 && html`<${Columns} columns=${table.columns} fields=${table.details?.fields ?? {}} /><${Readers} name=${table.summary.name} />`}`
    : build ? html`<div class="card"><p class="long">There is no table ${name}. <a href=${at}>Go to the present build</a></p></div>`
    : turnOn}</>`
}

const behind = partitions => partitions.length === 0 || partitions.some(one => one.logEndOffset === null) ? 'unknown'
  : number(sum(partitions, one => Math.max(0, one.logEndOffset - one.nextOffset)))

function Overview({ table: { summary: { name, state, problem, totals, updatedMs }, completeMs, partitions, location, isOfDeletedTopic, details }, children }) {
  const tile = (value, what) => html`<div class="tile"><b>${value}</b><span>${what}</span></div>`
  return html`<div class="card">
    <h2 class="long">Table ${name}: <span class=${STYLES[state] || 'warn-text'}>${state}</span></h2>
    ${isOfDeletedTopic && html`<div class="state warn" role="status"><div class="long">
      <${Advice} text=${`These rows come from a topic that was deleted. They stay until 'barnabas table delete ${name}'.`} /></div></div>`}
    ${problem && html`<div class=${state === 'stopped' ? 'state bad' : 'state warn'} role="status">
      <div class="long"><${Advice} text=${problem[0].toUpperCase() + problem.slice(1)} /></div></div>`}
    ${details?.notices.map(notice => html`<div class="state warn" role="status"><div class="long"><${Advice} text=${`The table ${notice}.`} /></div></div>`)}
    <div class="tiles">
      ${tile(number(totals.rows), details?.mode === 'latest' ? 'rows, one for each key' : 'rows')}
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
    ? html`<a href=${at}>${name} (present)</a>` : html`<a href=${`${at}?build=${build}`}>${name}</a>`}`)}</p>`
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

const Columns = ({ columns, fields }) => html`<div class="card"><h2>Columns</h2>
  <${Paged} what="a column" rows=${Object.entries(columns)} id=${([path]) => path} text=${([path]) => path} columns=${[
    { name: 'Column', show: ([path]) => html`<span class="mono long">${path}</span>` },
    { name: 'Type', show: ([, type]) => html`<span class="long">${type}</span>` },
    { name: 'Field, if it has another name', show: ([path]) => html`<span class="mono long">${Object.hasOwn(fields, path) ? fields[path] : ''}</span>` }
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
