import { html, useState } from './vendor/preact-htm.js'
import { kafka, requireDone, storage } from './api.js'
import { conditions, TopicFindings, useVerdict } from './verdict.js'
import { Answer, Command, count, Failure, Field, number, operands, Silent, Table, useAnswer } from './parts.js'
import { Waiting } from './delayed.js'
import { MirrorMark } from './links.js'
import { Records } from './records.js'
import { TopicSubjects } from './schemas.js'
import { Findings } from './storage.js'
import { Manage } from './topic-actions.js'
import { Partitions } from './topic-partitions.js'
import { Settings } from './topic-settings.js'
import { size, TopicTraffic, usage, usageColumns } from './traffic.js'

const MOST_SHOWN = 500

/** The orders of the list other than by name, with the largest first. */
const ORDERS = { bytes: 'By size', bytesIn: 'By bytes written', bytesOut: 'By bytes read' }

export function Topics() {
  const state = useAnswer(usage, [], 5000)
  const { answer: remote } = useAnswer(storage, [], 15000)
  const { answer: verdict } = useVerdict()
  const found = verdict && conditions(verdict)
  const [wanted, setWanted] = useState('')
  const [order, setOrder] = useState('name')
  const tiered = new Map(Object.entries(remote ? remote.topics : {}))
  return html`
    <h1>Topics</h1>
    <div class="row"><span class="grow"><${Field} type="search" placeholder="Find a topic" aria-label="Find a topic" autofocus value=${wanted} onType=${setWanted} /></span>
      <${Field} of="select" aria-label="Order" value=${order} onSet=${setOrder}>
        <option value="name">By name</option>${Object.entries(ORDERS).map(([id, label]) => html`<option value=${id}>${label}</option>`)}</></div>
    <div class="card"><${Answer} state=${state} what="the topics">${({ topics, silent }) => {
      const rows = topics.filter(topic => topic.name.includes(wanted))
      if (ORDERS[order]) rows.sort((a, b) => b[order] - a[order])
      return html`<${Silent} nodes=${silent} lacks="some traffic" />
        <${Table} rows=${rows.slice(0, MOST_SHOWN)} id=${topic => topic.name}
          empty=${wanted ? 'No topic matches the search.' : 'There are no topics yet.'} columns=${[
            { name: 'Name', show: topic => html`<a class="long" href=${`#/topics/${encodeURIComponent(topic.name)}`}>${topic.name}</a>` },
            { name: 'Partitions', right: true, show: topic => number(topic.partitions) },
            { name: 'Replicas', right: true, show: topic => topic.replicas },
            ...usageColumns(topic => topic),
            ...(tiered.size > 0 ? [{ name: 'Uploaded', right: true, show: topic => tiered.has(topic.name) ? size(topic.remoteBytes) : '–' }] : []),
            { name: 'Status', show: topic => condition(found, topic, tiered.get(topic.name)) }
          ]} />
        ${rows.length > MOST_SHOWN && html`<p class="soft">${number(MOST_SHOWN)} of ${count(rows.length, 'topic')} are shown. Search for the others.</p>`}`
    }}</></div>
    ${state.answer && html`<${Create} most=${Math.min(3, state.answer.nodes.length + state.answer.silent.length)} />`}`
}

function Create({ most }) {
  const [draft, setDraft] = useState()
  const [failure, setFailure] = useState()
  const set = name => text => setDraft(before => ({ ...before, [name]: text }))
  const { name = '', partitions = '6', replicas = String(most) } = draft || {}
  const create = event => {
    event.preventDefault()
    kafka('CREATE_TOPICS', { timeoutMs: 30000, topics: [{ name, numPartitions: Number(partitions), replicationFactor: Number(replicas) }] })
      .then(requireDone)
      .then(() => { location.hash = `#/topics/${encodeURIComponent(name)}` })
      .catch(setFailure)
  }
  return html`${draft ? html`<form class="card" onSubmit=${create}><div class="fields">
      <${Field} label="Name" required value=${name} onType=${set('name')} />
      <${Field} label="Partitions" type="number" min="1" required value=${partitions} onType=${set('partitions')} />
      <${Field} label="Replicas" type="number" min="1" required value=${replicas} onType=${set('replicas')} />
      <button class="main">Create</button><button type="button" onClick=${() => setDraft(undefined)}>Close</button>
    </div><${Failure} error=${failure} /></form>` : html`<div class="row"><button onClick=${() => setDraft({})}>Create a topic</button></div>`}
    <${Command} words=${['topic', 'create', ...operands(name || 'NAME'), '--partitions', partitions, '--replication-factor', replicas]} />`
}

function condition(found, topic, remote) {
  if (!found) return html`<span class="soft">unknown</span>`
  if (found.has(topic.name)) return found.get(topic.name)
  return remote && remote.troubled
    ? html`<span class="warn-text">${count(remote.troubled, 'partition is waiting', 'partitions are waiting')} for remote storage</span>`
    : html`<span class="good-text">healthy</span>`
}

const VIEWS = new Map([
  ['records', ['Records', Records]], ['partitions', ['Partitions', Partitions]], ['traffic', ['Traffic', TopicTraffic]],
  ['settings', ['Settings', Settings]], ['manage', ['Manage', Manage]]])

const Summary = ({ of }) => html`<p class="soft summary">${count(of.partitions, 'partition')} · ${count(of.replicas, 'replica')}
  ${of.records !== null && ` · ${of.records > 0 ? `up to ${count(of.records, 'record')}` : 'no records'} · ${size(of.bytes)} per replica`} · ${size(of.diskBytes)} on all disks
  ${of.remoteBytes > 0 && ` · ${size(of.remoteBytes)} uploaded`}</p>`

export function Topic({ name, view = 'records', query }) {
  const at = `#/topics/${encodeURIComponent(name)}`
  const [turn, setTurn] = useState(0)
  const summary = useAnswer(() => usage({ topic: name, count: 0 }), [name, turn], 5000)
  const { answer: remote } = useAnswer(() => storage(name), [name], 5000)
  const { answer: verdict } = useVerdict()
  if (summary.error && summary.error.status < 500) {
    const error = summary.error.status === 404 ? { message: `There is no topic ${name}.` } : summary.error
    return html`<h1>${name}</h1><${Failure} error=${error} /><p><a href="#/topics">Go to the topics</a></p>`
  }
  return html`
    <h1>${name}</h1>
    ${summary.answer ? html`<${Summary} of=${summary.answer.topics[0]} />` : html`<p class="summary"></p>`}
    <${TopicSubjects} topic=${name} />
    <${MirrorMark} topic=${name} />
    <${Waiting} topic=${name} />
    <${TopicFindings} verdict=${verdict} topic=${name} />
    ${remote && html`<${Findings} findings=${remote.findings} />`}
    <div class="tabs of-topic">${[...VIEWS].map(([id, [label]]) => html`<a href=${`${at}/${id}`} aria-current=${view === id ? 'page' : undefined}>${label}</a>`)}</div>
    ${VIEWS.has(view) ? html`<${VIEWS.get(view)[1]} topic=${name} query=${query} at=${`${at}/${view}`} summary=${summary} remote=${remote} verdict=${verdict}
      refresh=${() => setTurn(before => before + 1)} />` : html`<p>A topic has no page “${view}”.</p>`}`
}
