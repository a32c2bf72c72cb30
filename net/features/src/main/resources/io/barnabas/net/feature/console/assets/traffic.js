// Sizes and rates of topics and partitions. The node that serves the page adds them up over the cluster.
import { html } from './vendor/preact-htm.js'
import { get } from './api.js'
import { Answer, bytes, Chart, Command, Field, number, Silent, time, useAnswer } from './parts.js'

/** Nodes that started within this time of each other count as started together. */
const TOGETHER_MS = 60000

/** The topics that the user may describe, or with `{ topic }` one topic and some of its partitions. */
export const usage = (query = {}) => get(`api/v1/topics?${new URLSearchParams(query)}`)

/** A size is null while a partition has no leader. */
export const size = value => bytes(value ?? undefined)

export const byteRate = value => value > 0 && value < 1 ? '< 1 B/s' : `${bytes(value)}/s`

export const recordRate = value => value > 0 && value < 0.1 ? '< 0.1/s' : `${number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))}/s`

const Rate = ({ of, records }) => of > 0
  ? html`<span class="rate">${byteRate(of)}</span> <span class="rate soft">${recordRate(records).replace('/s', ' rec/s')}</span>`
  : html`<span class="soft">0</span>`

/** The columns that topics and partitions share. `of` returns the figures of a row, if they are known. */
export const usageColumns = of => [
  { name: 'Records (at most)', right: true, isDetail: true, show: row => number(of(row)?.records) },
  { name: 'Size per replica', right: true, show: row => size(of(row)?.bytes) },
  { name: 'Written', right: true, isDetail: true, show: row => of(row) ? html`<${Rate} of=${of(row).bytesIn} records=${of(row).recordsIn} />` : '–' },
  { name: 'Read', right: true, isDetail: true, show: row => of(row) ? html`<${Rate} of=${of(row).bytesOut} records=${of(row).recordsOut} />` : '–' }
]

/** The last hour in bytes and records. Each node remembers only what it has served since its start, so gaps are named. */
export function TrafficCharts({ report: { history, silent, nodes } }) {
  const begin = history.at[0]
  const later = nodes.filter(node => node.sinceMs > begin + TOGETHER_MS)
  const chart = (title, written, read, show) => html`<div role="group" aria-label=${title}><h3>${title}</h3><${Chart} at=${history.at} series=${[
    { name: 'written', values: written, show }, { name: 'read', values: read, show }]} /></div>`
  return html`<${Silent} nodes=${silent} lacks="some traffic" />
    <div class="charts">
      ${chart('Bytes per second', history.bytesIn, history.bytesOut, byteRate)}
      ${chart('Records per second', history.recordsIn, history.recordsOut, recordRate)}
    </div>
    ${later.map(node => html`<p class="soft">Node ${node.node} started at ${time(node.sinceMs).slice(11, 19)} UTC. Traffic that it served before is not included.</p>`)}`
}

/** A topic's tab with the charts of the whole topic or of one partition. */
export function TopicTraffic({ topic, query: { partition = '' }, at }) {
  const choose = text => { location.hash = text === '' ? at : `${at}?${new URLSearchParams({ partition: text })}` }
  return html`<div class="fields"><${Field} label="Partition" type="number" min="0" placeholder="all" value=${partition} onSet=${choose} /></div>
    <${LastHour} key=${partition} topic=${topic} partition=${partition} />
    <${Command} words=${['top']} />`
}

function LastHour({ topic, partition }) {
  const state = useAnswer(() => usage(partition === '' ? { topic, count: 0 } : { topic, partition, first: partition, count: 1 }), [], 5000)
  return html`<div class="card"><h2>${partition === '' ? 'All partitions' : `Partition ${partition}`} in the last hour</h2>
    <${Answer} state=${state} what="the traffic">${report => {
      const now = report.partitions[0] || report.topics[0]
      return html`<p>Now written: <${Rate} of=${now.bytesIn} records=${now.recordsIn} /> · read: <${Rate} of=${now.bytesOut} records=${now.recordsOut} /></p>
        <${TrafficCharts} report=${report} />`
    }}</></div>`
}
