// The page of one node: its state, disks, latencies and replicas, and draining and decommissioning it.
import { html, useState } from './vendor/preact-htm.js'
import { featureLevels, get, kafka, post, requireDone } from './api.js'
import { BALANCE, FIRST_LEVEL, isMoving, Moves, Obstacles, Progress, summary } from './balancing.js'
import { Answer, bytes, Command, confirmAction, count, Failure, Field, number, Pager, Table, useAnswer } from './parts.js'

const BROKER_RESOURCE = 4
const [SET, DELETE] = [0, 1]

/** Any node knows the metadata, but only the node itself its disks and latencies. */
async function describe(id, query) {
  const path = `api/v1/node?${new URLSearchParams({ id, ...query })}`
  const known = await get(path)
  return known.live && !known.local ? get(`${path}&node=${known.id}`).catch(() => known) : known
}

export const Volume = ({ totalBytes, usableBytes }) => html`${bytes(usableBytes)} free of ${bytes(totalBytes)}
  <div class="bar"><i style=${{ width: `${100 - 100 * usableBytes / totalBytes}%` }}></i></div>`

export function Node({ id }) {
  const [query, setQuery] = useState({ topic: '', skip: 0 })
  const [turn, setTurn] = useState(0)
  const refresh = () => setTurn(before => before + 1)
  const state = useAnswer(() => describe(id, query), [query, turn], 3000)
  if (state.error && state.error.status === 404) {
    return html`<h1>Node ${id}</h1><p role="status">The cluster has no node ${id}. If it was decommissioned, this command allows it to join again:</p>
      <${Command} words=${['node', 'decommission', id, '--undo']} /><p><a href="#/nodes">Go to the nodes</a></p>`
  }
  const tile = (value, what) => html`<div class="tile"><b>${value}</b><span>${what}</span></div>`
  return html`<h1>Node ${id}</h1><${Answer} state=${state} what="the node">${node => html`
    <p class="soft long">${node.addresses.join(', ')}${node.rack && ` · rack ${node.rack}`}</p>
    ${!node.local && html`<div class="state warn" role="status">${node.live ? 'The node is not responding' : 'The node is down or unreachable'}, so its disks and
      latencies are unknown. The other values come from the cluster metadata.</div>`}
    <div class="tiles">
      ${tile(html`<div class=${node.live ? 'good-text' : 'bad-text'}>${node.live ? 'live' : 'down'}</div>`,
        node.decommissioned ? 'and decommissioned' : node.drained ? 'and drained' : 'state')}
      ${tile(node.quorumRole, 'in the metadata quorum')}
      ${tile(number(node.replicas.count), `replicas, ${number(node.replicas.underReplicated)} under-replicated`)}
      ${tile(number(node.replicas.leaders), 'partitions that it leads')}
    </div>
    ${node.decommissioned ? html`<${Leaving} key="leaving" node=${node} refresh=${refresh} />` : html`<${Maintenance} key="staying" node=${node} refresh=${refresh} />`}
    ${node.local && html`<${Disks} disks=${node.local.disks} id=${id} /><${Latencies} latencies=${node.local.latencies} />`}
    <${Replicas} key="replicas" node=${node} query=${query} setQuery=${setQuery} />
    <${Command} words=${['node', 'describe', id]} />`}</>`
}

const milliseconds = ms => `${ms.toLocaleString('en-US', { maximumSignificantDigits: 3 })} ms`

const Disks = ({ id, disks }) => html`<div class="card"><h2>Disks</h2><${Table} rows=${disks} id=${disk => disk.path} columns=${[
    { name: 'Directory', show: disk => html`<span class="mono long">${disk.path}</span>` },
    { name: 'Replicas', right: true, show: disk => number(disk.replicas) },
    { name: 'Data size', right: true, show: disk => bytes(disk.bytes) },
    { name: 'Volume', show: disk => disk.offline ? html`<span class="bad-text long">offline: ${disk.offline}</span>` : html`<${Volume} ...${disk} />` }
  ]} /><${Command} words=${['node', 'log-dirs', id]} /></div>`

/** The work on the path of records and offsets. */
const MAIN_WORK = ['Produce', 'Fetch', 'ShareFetch', 'OffsetCommit', 'fsync', 'replication']

function Latencies({ latencies }) {
  const [isAll, setAll] = useState(false)
  return html`<div class="card"><h2>Latency</h2>
    <p class="soft">Measured over the last minute, or since the metrics were last read if that is longer. Fetch latency includes the wait for records.</p>
    <${Table} empty="The node has served no records in that time." rows=${latencies.filter(one => isAll || MAIN_WORK.includes(one.name))}
      id=${one => one.name} columns=${[
      { name: 'Operation', show: one => one.name },
      { name: 'Count', right: true, show: one => number(one.count) },
      { name: 'Median', right: true, show: one => milliseconds(one.medianMs) },
      { name: '99th percentile', right: true, show: one => milliseconds(one.p99Ms) }
    ]} />
    <div class="row apart"><button onClick=${() => setAll(!isAll)}>${isAll ? 'Show fewer requests' : 'Show all requests'}</button></div></div>`
}

function Replicas({ node: { id, replicas, local }, query, setQuery }) {
  return html`<section class="card" aria-label="Replicas"><h2>Replicas</h2>
    <div class="fields"><${Field} type="search" label="Find a topic" value=${query.topic} onType=${topic => setQuery({ topic, skip: 0 })} /></div>
    <${Table} empty=${query.topic ? 'No topic on this node matches the search.' : 'The node has no replicas.'} rows=${replicas.rows}
      id=${one => `${one.topic}:${one.partition}`} columns=${[
        { name: 'Topic', show: one => html`<a class="long" href=${`#/topics/${encodeURIComponent(one.topic)}/partitions`}>${one.topic}</a>` },
        { name: 'Partition', show: one => one.partition },
        { name: 'Role', show: one => one.leader === id ? 'leader' : one.inSync.includes(id) ? 'follower' : html`<span class="warn-text">not in sync</span>` },
        { name: 'Replicas', show: one => one.replicas.join(', ') },
        { name: 'ISR', show: one => one.inSync.join(', ') || html`<span class="bad-text">none</span>` },
        ...local ? [{ name: 'Size', right: true, show: one => bytes(local.sizes[`${one.topic}:${one.partition}`]) }] : []
      ]} />
    <${Pager} skip=${replicas.skip} total=${replicas.matching} onMove=${skip => setQuery({ ...query, skip })} /></section>`
}

const order = (action, node, dryRun = false) => post(BALANCE, { action, nodes: [node.id], dryRun })

const ownObstacles = report => report.obstacles.filter(one => one.goal === 'decommission' && one.kind !== 'note')

/** Shows the balancer's dry run, or its refusal, and asks. */
async function decommission(node) {
  const question = { title: `Decommission node ${node.id}?`, words: ['node', 'decommission', node.id, '--keep-running'] }
  if ((await featureLevels()).now < FIRST_LEVEL) {
    return confirmAction({ ...question, refusal: 'Until the upgrade is finished, only the CLI command can decommission a node.' })
  }
  const plan = await order('decommission', node, true).catch(error => ({ refusal: error.message }))
  if (plan.refusal) return confirmAction({ ...question, refusal: plan.refusal })
  const staying = plan.nodes.filter(one => one.state !== 'decommissioned')
  const shrinking = plan.planned.first.filter(move => move.reason === 'decommission' && move.to.length < move.from.length)
  return confirmAction({
    ...question,
    loses: html`<p>The node's ${count(node.replicas.count, 'replica')} will be moved to other nodes. The node then leaves the cluster when it stops.</p>
      ${shrinking.length > 0 && html`<p><b>These partitions will have fewer replicas: ${shrinking.map(move => move.partition).join(', ')}.</b></p>`}
      ${node.quorumRole !== 'observer' && html`<p>The node will be removed from the voters of the metadata quorum.${' '}
        ${staying.length < 3 && html`<b>With ${count(staying.length, 'node')} left, the quorum stops if one fails.</b>`}</p>`}`,
    details: html`<h3>Dry run: ${summary(plan.planned)}</h3><${Obstacles} obstacles=${ownObstacles(plan)} />
      ${plan.planned.count > 0 && html`<${Moves} moves=${plan.planned} />`}`,
    label: 'Decommission the node',
    typed: `node ${node.id}`,
    run: () => order('decommission', node)
  })
}

/** Returns the last failure, and a function that makes a click handler of an action. */
function useActions(refresh) {
  const [failure, setFailure] = useState()
  return [failure, action => () => action().then(() => setFailure(undefined), setFailure).finally(refresh)]
}

function Maintenance({ node, refresh }) {
  const [failure, act] = useActions(refresh)
  const { drained, replicas: { leaders, leadersWithoutSuccessor } } = node
  const drain = () => kafka('INCREMENTAL_ALTER_CONFIGS', { resources: [{
    resourceType: BROKER_RESOURCE,
    resourceName: String(node.id),
    configs: [{ name: 'node.drained', configOperation: drained ? DELETE : SET, value: drained ? null : 'true' }]
  }] }).then(requireDone)
  return html`<section class="card" aria-label="Maintenance"><h2>Maintenance</h2><${Failure} error=${failure} />
    <div class="row"><button onClick=${act(drain)}>${drained ? 'Undo the drain' : 'Drain'}</button>
      <span class="grow" role="status">${!drained ? 'Moves leadership to other nodes, for example before a restart. The replicas stay on this node.'
        : leaders > leadersWithoutSuccessor ? `Draining: the node still leads ${count(leaders, 'partition')}.`
        : `Drained.${leaders > 0 ? ` It still leads ${count(leaders, 'partition')} with no other in-sync replica. Stopping the node takes such partitions offline.` : ''}`}</span></div>
    <${Command} words=${['node', 'drain', node.id, ...drained ? ['--undo'] : []]} />
    <div class="row apart"><button class="danger" onClick=${act(() => decommission(node))}>Decommission</button>
      <span class="grow">Permanently moves the node's replicas and its voter role to other nodes. Shows the plan first.</span></div>
    <${Command} words=${['node', 'decommission', node.id, '--dry-run']} /></section>`
}

function Leaving({ node, refresh }) {
  const [failure, act] = useActions(refresh)
  const { answer: report } = useAnswer(() => get(BALANCE), [], 3000)
  const isVoter = node.quorumRole !== 'observer'
  return html`<section class="card" aria-label="Decommission"><h2>Decommission</h2><${Failure} error=${failure} />
    <p role="status">${node.replicas.count > 0 || isVoter ? `The node still has ${count(node.replicas.count, 'replica')}${isVoter ? ' and is a voter' : ''}.`
      : node.live ? 'The node has no replicas and is not a voter. Stop it now; it then leaves the cluster.' : 'The node will leave the cluster shortly.'}</p>
    ${report && isMoving(report) && html`<${Progress} run=${report.progress} />`}
    ${report && html`<${Obstacles} obstacles=${ownObstacles(report)} />`}
    <div class="row apart"><button onClick=${act(() => order('undo_decommission', node))}>Undo the decommission</button>
      <span class="grow">Keeps the node in the cluster. Its voter role and its replicas move back if the <a href="#/balancing">balancer's mode</a> allows it.</span></div>
    <${Command} words=${['node', 'decommission', node.id, '--undo']} /></section>`
}
