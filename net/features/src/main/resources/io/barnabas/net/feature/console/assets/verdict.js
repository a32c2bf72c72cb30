// The nodes' verdict on the health of the cluster. The console shows it, and judges nothing itself.
import { html } from './vendor/preact-htm.js'
import { get } from './api.js'
import { Advice, count, useAnswer } from './parts.js'

/** The state of the request for the verdict. A verdict that could not be renewed is dropped, since it may be wrong by now. */
export function useVerdict() {
  const state = useAnswer(() => get('api/v1/health'), [], 5000)
  return state.error ? { error: state.error } : state
}

const STYLES = { error: 'bad', degraded: 'warn', warning: 'warn', ok: '' }

const Lines = ({ findings }) => findings.map(one => html`
  <div class="long">${one.text} ${one.advice && html`<span class="help"><${Advice} text=${one.advice} />.</span>`}</div>`)

/** The overview's summary: all findings but the notes. */
export function Summary({ verdict }) {
  const findings = verdict.findings.filter(one => one.severity !== 'ok')
  return html`<div class=${`state ${STYLES[verdict.status]}`} role="status">
    <div>${findings.length ? html`<${Lines} findings=${findings} />` : 'All is well: every partition has a leader and all replicas in sync.'}</div>
  </div>`
}

const topicOf = partition => partition.slice(0, partition.lastIndexOf(':'))

/** The findings that concern partitions of a topic. */
export function TopicFindings({ verdict, topic }) {
  const findings = verdict ? verdict.findings.filter(one => one.partitions.some(name => topicOf(name) === topic)) : []
  return findings.length > 0 && html`<div class=${`state ${STYLES[findings[0].severity]}`} role="status"><div><${Lines} findings=${findings} /></div></div>`
}

const are = n => count(n, 'partition is', 'partitions are')

const CONDITIONS = {
  offline_partitions: n => `${are(n)} offline`,
  unknown_partitions: n => `${are(n)} in an unknown state`,
  restore_unfinished: () => 'restore not finished',
  under_replicated: n => `${are(n)} under-replicated`,
  few_replicas: () => 'few replicas',
  internal_topic_unreplicated: () => 'few replicas',
  recovered_unreplicated: () => 'a single replica since a recovery'
}

/** The most urgent condition of each topic that has one, by the topic's name. */
export function conditions(verdict) {
  const byTopic = new Map()
  verdict.findings.filter(one => CONDITIONS[one.kind]).forEach(({ kind, severity, partitions }) => partitions.forEach(name => {
    const known = byTopic.get(topicOf(name)) || byTopic.set(topicOf(name), { kind, severity, partitions: 0 }).get(topicOf(name))
    if (known.kind === kind) known.partitions++
  }))
  return new Map([...byTopic].map(([topic, { kind, severity, partitions }]) =>
    [topic, html`<span class=${`${STYLES[severity]}-text`}>${CONDITIONS[kind](partitions)}</span>`]))
}
