// The links by which this cluster mirrors others. The nodes judge them; the console only shows that.
import { html, useState } from './vendor/preact-htm.js'
import { get, post } from './api.js'
import { Answer, Command, confirmAction, count, duration, Failure, number, operands, Paged, time, useAnswer } from './parts.js'

const LINKS = 'api/v1/links'

const SUBJECTS = { topics: 'Topics', groups: 'Groups', users: 'Users', acls: 'ACLs', quotas: 'Quotas', schemas: 'Schemas' }

const CONDITIONS = { current: ['current', 'good-text'], behind: ['behind', 'warn-text'], troubled: ['has problems', 'bad-text'] }

const isMirroring = link => ['active', 'paused'].includes(link.state)

/** Rounded up, as by the commands. An unknown lag must not look like none. */
const seconds = ms => ms === null ? 'unknown'
  : ms < 10000 ? `${(Math.max(1, Math.ceil(ms / 100)) / 10).toFixed(1)} s` : ms < 600000 ? `${Math.ceil(ms / 1000)} s` : duration(ms)

const figure = value => value === null ? 'unknown' : number(value)

const some = names => names.slice(0, 5).join(', ') + (names.length > 5 ? ` and ${number(names.length - 5)} more` : '')

const words = (command, link) => ['link', command, ...operands(link.name)]

/** Marks a mirror topic on its page. A user who may not describe the cluster sees nothing. */
export function MirrorMark({ topic }) {
  const { answer } = useAnswer(() => get(`${LINKS}?${new URLSearchParams({ topic })}`).catch(() => undefined), [topic], 10000)
  const [link] = answer ? answer.links : []
  const mirror = link && link.topics.find(one => one.name === topic)
  return Boolean(mirror) && html`<div class="state" role="status"><div class="long">
    Mirror topic of <a href="#/links">link ${link.name}</a>${isMirroring(link) && `, lag ${seconds(mirror.lagMs)}`}.${' '}
    <span class="help">Clients can read it, and write to it after a failover.</span></div></div>`
}

export function Links() {
  const [turn, setTurn] = useState(0)
  const state = useAnswer(() => get(LINKS), [turn], 3000)
  // A status that could not be renewed is dropped, since its lag is too small by now.
  return html`<h1>Links</h1>
    <${Answer} state=${state.error ? { error: state.error } : state} what="the links">${({ links }) => links.length === 0
      ? html`<div class="card"><p>This cluster has no links. A link makes it the <a href="manual/operate/standby.html">standby of another cluster</a>.</p>
        <${Command} words=${['link', 'create', 'paris', '--from', 'paris-1:9092']} /></div>`
      : links.map(link => html`<${Link} key=${link.name} link=${link} refresh=${() => setTurn(before => before + 1)} />`)}</>`
}

function Link({ link, refresh }) {
  const [report, setReport] = useState()
  const [text, style] = link.state === 'active' && CONDITIONS[link.condition] || [link.state.replace('_', ' '), link.condition === 'ended' ? 'soft' : 'warn-text']
  return html`<section class="card" aria-label=${`Link ${link.name}`}>
    <h2>${link.name}: <span class=${style}>${text}</span></h2>
    <p class="soft long">${count(link.topics.length, 'topic')} from ${link.source}, ${link.state.replace('_', ' ')} since ${time(link.stateSinceMs).slice(0, 19)} UTC.</p>
    ${report && html`<div class="state warn" role="status"><div>${reportLines(report).map(line => html`<div class="long help">${line}</div>`)}</div></div>`}
    ${link.problems.map(problem => html`<${Problem} problem=${problem} />`)}
    ${isMirroring(link) && html`<${Figures} link=${link} />`}
    <${Topics} link=${link} />
    <${Command} words=${[...words('status', link), '--partitions']} />
    ${isMirroring(link) && html`<${Orders} link=${link} refresh=${refresh} onFailover=${setReport} />`}
    ${link.state === 'failed_over' && html`<p>Clients can write to these topics. To return to the source cluster, see <a href="manual/operate/standby.html#fail-back">Fail back after a failover</a>.</p>`}
  </section>`
}

function Problem({ problem: { kind, text, advice, partitions } }) {
  return html`<div class=${kind === 'not_mirrored' ? 'state' : 'state warn'}><div class="long">
    ${text} ${partitions.length > 0 && `Affected partitions: ${some(partitions)}. `}<span class="help">${advice}</span></div></div>`
}

const Figures = ({ link }) => html`<div class="tiles">
    <div class="tile"><b>${seconds(link.lagMs)}</b><span>lag</span></div>
    <div class="tile"><b>${figure(link.recordsBehind)}</b><span>records behind at the last contact</span></div>
    <div class="tile"><b>${seconds(link.contactAgeMs)}</b><span>since the last contact with the source</span></div></div>
  <p>Last synchronized: ${Object.entries(link.ageMs).map(([subject, ms]) => `${SUBJECTS[subject] || subject} ${ms === null ? 'not yet' : `${seconds(ms)} ago`}`).join(' · ')}</p>`

function Topics({ link }) {
  const right = (name, show) => ({ name, right: true, show })
  return html`<${Paged} what="a mirror topic" empty="No topic is mirrored." rows=${link.topics} id=${topic => topic.name} text=${topic => topic.name} columns=${[
    { name: 'Topic', show: topic => html`<a href=${`#/topics/${encodeURIComponent(topic.name)}`}>${topic.name}</a>` },
    right('Partitions', topic => number(topic.partitions.length)),
    ...isMirroring(link) ? [right('Lag', topic => seconds(topic.lagMs)), right('Records behind', topic => figure(topic.recordsBehind))] : []
  ]} />`
}

function reportLines({ partitions, losses, notes }) {
  const blocked = partitions.filter(one => !one.writable).map(one => `${one.topic}:${one.partition}`)
  return [...blocked.length > 0 ? [`Clients cannot write to ${some(blocked)} yet.`] : [], ...losses, ...notes]
}

/** Rehearses the failover, and asks with what the nodes say would be lost. */
async function failOver(link, onDone) {
  const order = { action: 'failover', name: link.name }
  const rehearsal = await post(LINKS, { ...order, dryRun: true })
  return confirmAction({
    title: `Fail over link ${link.name}?`,
    loses: html`<p>The link stops permanently, and clients can write to its ${count(link.topics.length, 'topic')} here.</p>
      ${rehearsal.sourceAnswers && html`<p><b>The source is still reachable.</b> After a failover, both clusters accept writes, and their topics diverge.${' '}
        To fail over without losing records, run the command with --drain.</p>`}
      ${reportLines(rehearsal).map(line => html`<p>${line}</p>`)}`,
    words: words('failover', link),
    typed: link.name,
    label: 'Fail over',
    // If the source returns while the question is open, the nodes refuse.
    run: () => post(LINKS, { ...order, yes: Boolean(rehearsal.sourceAnswers) }).then(onDone)
  })
}

function Orders({ link, refresh, onFailover }) {
  const [failure, setFailure] = useState()
  const attempt = step => () => step().then(() => setFailure(undefined)).catch(setFailure).finally(refresh)
  const [action, label] = link.state === 'paused' ? ['resume', 'Resume'] : ['pause', 'Pause']
  return html`<div class="row apart">
      <button onClick=${attempt(() => post(LINKS, { action, name: link.name }))}>${label}</button>
      <button class="danger" onClick=${attempt(() => failOver(link, onFailover))}>Fail over …</button></div>
    <${Failure} error=${failure} /><${Command} words=${words(action, link)} />`
}
