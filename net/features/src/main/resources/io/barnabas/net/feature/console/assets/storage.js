// The remote storage of tiered topics; a cluster without one shows none of this.
import { html } from './vendor/preact-htm.js'
import { bytes, Command, count, duration, number, Silent, Table } from './parts.js'

/** A lag, which is not known to the millisecond. */
const behind = ms => ms > 0 ? duration(Math.ceil(ms / 1000) * 1000) : 'none'

export const Findings = ({ findings }) => findings.map(one => html`
  <div class=${`state ${one.severity === 'ERROR' ? 'bad' : 'warn'}`} role="status">
    <div class="long">${one.text} <span class="help">${one.advice}.</span></div></div>`)

/** The overview's card: how much is where, how far the bucket is behind, and what it costs. */
export function StorageCard({ report }) {
  const { totals } = report
  const sum = value => `${totals.unknown ? '≥ ' : ''}${bytes(value)}`
  const tile = (value, what) => html`<div class="tile"><b>${value}</b><span>${what}</span></div>`
  return html`<div class="card">
    <h2>Remote storage</h2>
    <p class="soft long"><span class="mono">${report.url}</span> · ${count(totals.partitions, 'partition')}
      ${' '}· ${bytes(report.cachedBytes)} downloaded for consumers
      ${report.backupMs && ` · metadata saved ${duration(Math.max(1, Math.round((Date.now() - report.backupMs) / 1000)) * 1000)} ago`}</p>
    <${Silent} nodes=${report.silent} lacks="some partitions and requests" />
    <${Findings} findings=${report.findings.filter(one => one.severity === 'NOTE')} />
    <div class="tiles">
      ${tile(sum(totals.remoteBytes), 'uploaded')}
      ${tile(bytes(totals.localBytes), "on the leaders' disks")}
      ${tile(sum(totals.pendingBytes), 'to upload')}
      ${tile(behind(totals.lagMs), 'upload lag')}
    </div>
    <${Table} rows=${Object.entries(report.requests)} id=${([method]) => method} columns=${[
      { name: 'Method (since the nodes started)', show: ([method]) => method.toUpperCase() },
      { name: 'Requests', right: true, show: ([, one]) => number(one.count) },
      { name: 'Failed', right: true, show: ([, one]) => number(one.failures) },
      { name: 'Transferred', right: true, show: ([, one]) => bytes(one.bytes) }
    ]} /></div>`
}

/** A tiered topic's card, with a row for each partition that has a leader. */
export const TopicStorage = ({ topic, report }) => html`<div class="card">
  <h2>Remote storage</h2>
  <${Silent} nodes=${report.silent} lacks="some partitions" />
  <${Table} rows=${report.partitions} id=${one => one.partition} columns=${[
    { name: 'Partition', show: one => one.partition },
    { name: 'Log start offset', right: true, show: one => number(one.start) },
    { name: 'Local start offset', right: true, show: one => number(one.localStart) },
    { name: 'Remote end offset', right: true, show: one => number(one.remoteEnd) },
    { name: 'On disk', right: true, show: one => bytes(one.localBytes) },
    { name: 'Uploaded', right: true, show: one => bytes(one.remoteBytes ?? undefined) },
    { name: 'To upload', right: true, show: one => bytes(one.pendingBytes ?? undefined) },
    { name: 'Upload lag', right: true, show: one => behind(one.lagMs) },
    { name: 'Status', show: one => one.trouble ? html`<span class="warn-text long">${one.trouble}</span>` : html`<span class="good-text">healthy</span>` }
  ]} />
  <${Command} words=${['partition', 'describe', topic]} /></div>`
