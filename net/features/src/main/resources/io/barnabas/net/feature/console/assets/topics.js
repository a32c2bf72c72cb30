import { html, useState } from './vendor/preact-htm.js'
import { isInternal, kafka, requireDone, storage, typedValue } from './api.js'
import { conditions, TopicFindings, useVerdict } from './verdict.js'
import { Answer, Command, count, Failure, Field, Form, number, operands, PAGE_SIZE, Pager, Silent, Table, Title, useAnswer } from './parts.js'
import { Waiting } from './delayed.js'
import { MirrorMark } from './links.js'
import { Records } from './records.js'
import { TopicSubjects } from './schemas.js'
import { Findings } from './storage.js'
import { TopicAccess } from './topic-access.js'
import { Manage } from './topic-actions.js'
import { TopicGroups } from './topic-groups.js'
import { Partitions } from './topic-partitions.js'
import { Settings } from './topic-settings.js'
import { durabilityOf } from './topic-state.js'
import { TopicClients } from './teams.js'
import { TopicTable } from './topic-table.js'
import { size, TopicTraffic, usage, usageColumns } from './traffic.js'

/** The orders of the list other than by name, with the largest first. */
const ORDERS = { bytes: 'By size', bytesIn: 'By bytes written', bytesOut: 'By bytes read' }

export function Topics() {
  const state = useAnswer(usage, [], 5000)
  const { answer: remote } = useAnswer(storage, [], 15000)
  const { answer: verdict } = useVerdict()
  const found = verdict && conditions(verdict)
  const [{ wanted, order, showsInternal, from }, setView] = useState({ wanted: '', order: 'name', showsInternal: false, from: 0 })
  const set = name => value => setView(before => ({ ...before, from: 0, [name]: value }))
  const [isCreating, setCreating] = useState(false)
  const tiered = new Map(Object.entries(remote ? remote.topics : {}))
  const internal = state.answer?.topics.filter(topic => isInternal(topic.name)).length
  // An internal topic is also shown if it has a problem, or if the user begins to type its name.
  const isShown = ({ name }) => name.toLowerCase().includes(wanted.toLowerCase()) && (showsInternal || !isInternal(name) || isInternal(wanted) || found?.has(name))
  return html`
    <${Title} text="Topics">${state.answer && !isCreating && html`<button class="main" onClick=${() => setCreating(true)}>Create a topic</button>`}</>
    ${isCreating && html`<div class="card"><${Create} most=${Math.min(3, state.answer.nodes.length + state.answer.silent.length)} close=${() => setCreating(false)} /></div>`}
    <div class="row"><span class="grow"><${Field} type="search" placeholder="Find a topic" aria-label="Find a topic" autofocus value=${wanted} onType=${set('wanted')} /></span>
      <${Field} of="select" aria-label="Order" value=${order} onSet=${set('order')}>
        <option value="name">By name</option>${Object.entries(ORDERS).map(([id, label]) => html`<option value=${id}>${label}</option>`)}</>
      ${internal > 0 && html`<button onClick=${() => set('showsInternal')(!showsInternal)}>${showsInternal ? 'Hide' : 'Show'} ${count(internal, 'internal topic')}</button>`}</div>
    <div class="card"><${Answer} state=${state} what="the topics">${({ topics, silent }) => {
      const rows = topics.filter(isShown)
      if (ORDERS[order]) rows.sort((a, b) => b[order] - a[order])
      const skip = from < rows.length ? from : 0
      return html`<${Silent} nodes=${silent} lacks="some traffic" />
        <${Table} rows=${rows.slice(skip, skip + PAGE_SIZE)} id=${topic => topic.name}
          empty=${wanted ? 'No topic matches the search.' : 'There are no topics yet.'} columns=${[
            { name: 'Name', show: topic => html`<a class="long" href=${`#/topics/${encodeURIComponent(topic.name)}`}>${topic.name}</a>` },
            { name: 'Partitions', right: true, show: topic => number(topic.partitions) },
            { name: 'Replicas', right: true, isDetail: true, show: topic => topic.replicas },
            ...usageColumns(topic => topic),
            ...(tiered.size > 0 ? [{ name: 'Uploaded', right: true, isDetail: true, show: topic => tiered.has(topic.name) ? size(topic.remoteBytes) : '–' }] : []),
            { name: 'Status', show: topic => condition(found, topic, tiered.get(topic.name)) }
          ]} />
        <${Pager} skip=${skip} total=${rows.length} onMove=${set('from')} />`
    }}</></div>
    <p><a href="#/tables">Show all tables</a>, also those of deleted topics.</p>
    <${Command} words=${['topic', 'list']} />`
}

const CLEANUPS = {
  '': 'Cluster default', delete: 'Delete old records', compact: 'Compact: keep the last record of each key', 'compact,delete': 'Compact, and delete old records'
}

/** An empty field leaves the cluster's default in force. */
function Create({ most, close }) {
  const [draft, setDraft] = useState({ name: '', partitions: '6', replicas: String(most), cleanup: '', retention: '' })
  const field = name => ({ value: draft[name], onType: text => setDraft(before => ({ ...before, [name]: text })) })
  const { name, partitions, replicas, cleanup } = draft
  const retention = cleanup === 'compact' ? '' : draft.retention.trim()
  const settings = [['cleanup.policy', cleanup], ['retention.ms', retention]].filter(([, text]) => text)
  const create = async () => {
    // A bare 7 would be milliseconds, and delete the records at once.
    if (/^\d{1,5}$/.test(retention)) throw new Error('The retention needs a unit, such as 7 days or 12h.')
    const configs = await Promise.all(settings.map(async ([setting, text]) => ({ name: setting, value: await typedValue({ setting, text }) })))
    await kafka('CREATE_TOPICS', { timeoutMs: 30000, topics: [{ name, numPartitions: Number(partitions), replicationFactor: Number(replicas), configs }] }).then(requireDone)
    location.hash = `#/topics/${encodeURIComponent(name)}`
  }
  return html`<${Form} label="Create" submit=${create} close=${close}
    help=${`Retention takes a time such as 7 days or 12h, or the word forever.${Number(replicas) === 2 ? ` ${durabilityOf(2)}` : ''}`}
    words=${['topic', 'create', ...operands(name || 'NAME'), '--partitions', partitions, '--replication-factor', replicas, ...settings.flatMap(pair => ['--config', pair.join('=')])]}>
    <${Field} label="Name" required ...${field('name')} />
    <${Field} label="Partitions" type="number" min="1" required ...${field('partitions')} />
    <${Field} label="Replicas" type="number" min="1" required ...${field('replicas')} />
    <${Field} of="select" label="Cleanup" ...${field('cleanup')}>${Object.entries(CLEANUPS).map(([id, label]) => html`<option value=${id}>${label}</option>`)}</>
    ${cleanup !== 'compact' && html`<${Field} label="Retention" placeholder="cluster default" ...${field('retention')} />`}</>`
}

function condition(found, topic, remote) {
  if (!found) return html`<span class="soft">unknown</span>`
  if (found.has(topic.name)) return found.get(topic.name)
  return remote && remote.troubled
    ? html`<span class="warn-text">${count(remote.troubled, 'partition is waiting', 'partitions are waiting')} for remote storage</span>`
    : html`<span class="good-text">healthy</span>`
}

const VIEWS = new Map([
  ['records', ['Records', Records]], ['partitions', ['Partitions', Partitions]], ['groups', ['Consumers', TopicGroups]], ['traffic', ['Traffic', TopicTraffic]],
  ['clients', ['Clients', TopicClients]], ['table', ['Table', TopicTable]], ['settings', ['Settings', Settings]], ['access', ['ACLs', TopicAccess]], ['manage', ['Manage', Manage]]])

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
    return html`<h1>${name}</h1><${Failure} error=${error} /><p><a href="#/topics">Go to the topics</a></p>
      ${summary.error.status === 404 && html`<${TopicTable} topic=${name} query=${query} at=${`${at}/table`} isDeleted />`}`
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
