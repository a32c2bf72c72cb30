// The balancer's report, and orders for it. The leader of the metadata quorum plans and decides; the console only shows that.
import { html, useState } from './vendor/preact-htm.js'
import { featureLevels, get, kafka, post, requireDone } from './api.js'
import { Answer, bytes, Command, confirmAction, count, duration, Failure, Field, number, Table, time, useAnswer } from './parts.js'

export const BALANCE = 'api/v1/balance'

/** The first feature level with the balancer. */
export const FIRST_LEVEL = 7

/** A plan for all goals surveys every node. */
const PLAN_EVERY_MS = 60000

const MOST_SHOWN = 20
const BROKER_RESOURCE = 4

const MODES = {
  off: 'The cluster moves partitions only on request.',
  leaders: 'The cluster balances leaders automatically.',
  heal: 'The cluster automatically balances leaders, replaces lost replicas and voters, and moves replicas off full disks.',
  all: 'The cluster does everything that the mode heal does, and also balances replicas, disk use and traffic.'
}

const heals = mode => ['heal', 'all'].includes(mode)

const REASONS = {
  manual: 'manual move',
  leaders: 'balance leaders',
  heal: 'node lost',
  decommission: 'decommission',
  replication_factor: 'replication factor',
  disk_full: 'disk too full',
  racks: 'spread over racks',
  replicas: 'balance replicas',
  disk_use: 'balance disk use',
  traffic: 'balance traffic'
}

/** The goals whose obstacles the overview shows. The others only leave the cluster uneven. */
const URGENT = ['heal', 'decommission', 'replication_factor', 'disk_full']

const NODE_STYLES = { open: 'good-text', away: 'bad-text', lost: 'bad-text' }

const seconds = value => duration(Math.max(1, value) * 1000)

export const isMoving = ({ progress }) => Boolean(progress) && progress.doneMoves < progress.totalMoves

const isRequested = ({ progress }) => Boolean(progress) && progress.requested

const progressText = run => `Moving partitions: ${run.percent} %, ${number(run.doneMoves)} of ${count(run.totalMoves, 'move')}, ` +
  `${bytes(run.doneBytes)} of ${bytes(run.totalBytes)}, about ${seconds(run.secondsLeft)} left.`

export const summary = moves => `${count(moves.count, 'move')}, ${moves.bytes ? `${bytes(moves.bytes)} to copy` : 'nothing to copy'}`

export const Progress = ({ run }) => html`<p role="status"><b>${progressText(run)}</b></p>
  <div class="bar"><i style=${{ width: `${run.percent}%` }}></i></div>`

/** The overview's lines. There are none while the balancer is idle or does not answer, and for a user who may not see it. */
export function BalancingSummary() {
  const { answer: report } = useAnswer(() => get(BALANCE).catch(() => undefined), [], 10000)
  const urgent = report ? report.obstacles.filter(one => URGENT.includes(one.goal)) : []
  if (!report || !isMoving(report) && urgent.length === 0) return null
  return html`<div class=${urgent.some(one => one.kind !== 'note') ? 'state warn' : 'state'} role="status"><div>
    ${isMoving(report) && html`<div>${progressText(report.progress)}</div>`}
    ${urgent.map(one => html`<div class="long">${one.text}.</div>`)}
    <a class="help" href="#/balancing">Show the moves</a></div></div>`
}

export function Balancing() {
  const [turn, setTurn] = useState(0)
  const state = useAnswer(() => get(BALANCE), [turn], 3000)
  const { answer: levels } = useAnswer(featureLevels, [], 10000)
  const isAvailable = !levels || levels.now >= FIRST_LEVEL
  return html`<h1>Balancing</h1>
    ${!isAvailable && html`<div class="state warn" role="status"><div>The cluster is at feature level ${levels.now}, which has no balancer.${' '}
      <span class="help">You can apply plans after the <a href="#/nodes">upgrade</a> is finished.</span></div></div>`}
    <${Answer} state=${state} what="the balancer">${status => html`
      <${Report} status=${status} isAvailable=${isAvailable} turn=${turn} refresh=${() => setTurn(before => before + 1)} />`}</>
    ${!state.answer && html`<${Command} words=${['balance']} />`}`
}

/** Returns the parts of the status whose change outdates a plan. During a run the replicas change all the time, and are left out. */
const basisOfPlan = status => JSON.stringify([status.mode,
  status.nodes.map(node => [node.id, node.state]), status.progress ? null : status.nodes.map(node => [node.replicas, node.load.leaders, node.plannedLoad.leaders])])

function Report({ status, isAvailable, turn, refresh }) {
  // While a run pursues all goals, the status has the whole plan.
  const hasWholePlan = isRequested(status) || isMoving(status) && status.mode === 'all'
  const asked = useAnswer(() => hasWholePlan ? Promise.resolve() : get(`${BALANCE}?plan=1`), [hasWholePlan, basisOfPlan(status), turn], PLAN_EVERY_MS)
  const plan = hasWholePlan ? { answer: status } : asked
  return html`
    ${isMoving(status) && html`<div class="card"><${Progress} run=${status.progress} /></div>`}
    <${Obstacles} obstacles=${status.obstacles} />
    ${status.advice.map(text => html`<div class="state"><div class="long help">${text}.</div></div>`)}
    <div class="card"><h2>Plan</h2>
      <${Orders} status=${status} isAvailable=${isAvailable} refresh=${refresh} />
      <${Answer} state=${plan} what="the plan">${answer => html`<${Plan} plan=${answer} status=${status} />`}</></div>
    ${status.moving.count > 0 && html`<div class="card"><h2>Moves in progress</h2><p>${summary(status.moving)}.</p><${Moves} moves=${status.moving} /></div>`}
    <${Loads} nodes=${(plan.answer || status).nodes} />
    ${isAvailable && html`<${Mode} key=${status.mode} mode=${status.mode} refresh=${refresh} />`}
    <${History} moves=${status.history} />`
}

export const Obstacles = ({ obstacles }) => obstacles.map(one => html`
  <div class=${one.kind === 'blocked' ? 'state warn' : 'state'} role="status">
    <div class=${one.kind === 'note' ? 'long help' : 'long'}>${one.text}.</div></div>`)

function Loads({ nodes }) {
  const change = (name, field, show) => ({ name, right: true, show: node => {
    const [before, after] = [node.load, node.plannedLoad].map(load => show(load[field]))
    return before === after ? before : html`${before} → <b>${after}</b>`
  } })
  return html`<div class="card"><h2>Node load</h2>
    <p class="soft">An arrow shows the load before and after the plan. Moves in progress are counted as finished, except for${' '}
      leaders: these are the leaders now, and the preferred leaders after the plan.</p>
    <${Table} rows=${nodes} id=${node => node.id} columns=${[
      { name: 'Node', show: node => html`<a href=${`#/nodes/${node.id}`}>node ${node.id}</a>` },
      { name: 'Rack', show: node => node.rack || '–' },
      { name: 'State', show: node => html`<span class=${NODE_STYLES[node.state] || 'warn-text'}>${node.state}</span>${node.voter ? ', voter' : ''}` },
      change('Replicas', 'replicas', number),
      change('Leaders', 'leaders', number),
      change('Size', 'bytes', bytes),
      change('Traffic', 'bytesPerSecond', rate => `${bytes(rate)}/s`),
      { name: 'Disk use', right: true, show: node => node.diskPercent < 0 ? '–' : `${node.diskPercent} %` }
    ]} /></div>`
}

function way({ from, to, disk }) {
  if (disk) return `node ${disk.node} → ${disk.path}`
  return String(from) === String(to) ? `leader → ${to[0]}` : `${from.join(', ')} → ${to.join(', ')}`
}

const MOVE_COLUMNS = [
  { name: 'Partition', show: move => move.partition },
  { name: 'Move', show: way },
  { name: 'Reason', show: move => REASONS[move.reason] || move.reason },
  { name: 'Size', right: true, show: move => `${!move.endedMs && move.copiedBytes ? `${bytes(move.copiedBytes)} of ` : ''}${bytes(move.bytes)}` }
]

export const Moves = ({ moves }) => html`<${Table} rows=${moves.first.slice(0, MOST_SHOWN)} id=${move => move.partition} columns=${MOVE_COLUMNS} />
  ${moves.count > MOST_SHOWN && html`<p class="soft">And ${number(moves.count - MOST_SHOWN)} more.</p>`}`

function Plan({ plan, status }) {
  const { planned } = plan
  // The obstacles of goals that the mode does not pursue.
  const further = plan.obstacles.filter(one => !status.obstacles.some(shown => shown.goal === one.goal && shown.kind === one.kind))
  const isBalanced = plan.obstacles.length === 0 && plan.moving.count === 0
  return html`
    ${planned.count === 0 ? html`<p>${isBalanced ? 'The cluster is balanced.' : 'No further moves are possible now.'}</p>`
      : html`<p>${summary(planned)}${planned.bytes > 0 && `, about ${seconds(planned.seconds)}`}.${' '}
        ${isRequested(status) ? 'The cluster is applying this plan.' : status.mode === 'all' && 'The cluster also applies this plan automatically.'}</p>
        <${Moves} moves=${planned} />`}
    ${further.map(one => html`<p class="soft long">If the plan is applied: ${one.text}.</p>`)}
    <p class="soft">Planned at ${time(plan.atMs).slice(0, 19)} UTC.</p>`
}

function Orders({ status, isAvailable, refresh }) {
  const [failure, setFailure] = useState()
  const repairs = heals(status.mode) ? 0 : status.planned.byReason.heal
  const send = action => action === 'stop' && repairs > 0 ? confirmAction({
    title: 'Stop the run?',
    loses: `${count(repairs, 'partition keeps', 'partitions keep')} a replica on a lost node, because the mode ${status.mode} does not replace lost replicas.`,
    words: ['balance', '--stop'],
    label: 'Stop the run',
    run: () => post(BALANCE, { action })
  }) : post(BALANCE, { action })
  const order = action => () => send(action).then(() => setFailure(undefined)).catch(setFailure).finally(refresh)
  const [action, label] = isRequested(status) ? ['stop', 'Stop'] : ['apply', 'Apply']
  return html`<${Failure} error=${failure} />
    <div class="row">
      ${isAvailable && html`<button key=${action} class="main" onClick=${order(action)}>${label}</button>`}
      ${action === 'apply' ? html`<button onClick=${refresh}>Plan again</button>`
        : html`<span class="soft">Moves in progress will finish${status.mode !== 'off' && `, and the automatic moves of the mode ${status.mode} will continue`}.</span>`}
    </div>
    <${Command} words=${isAvailable ? ['balance', `--${action}`] : ['balance']} />`
}

function Mode({ mode, refresh }) {
  const [chosen, setChosen] = useState(mode)
  const [failure, setFailure] = useState()
  const words = ['config', 'set', 'nodes', `balance.mode=${chosen}`]
  const run = () => kafka('INCREMENTAL_ALTER_CONFIGS', {
    resources: [{ resourceType: BROKER_RESOURCE, resourceName: '', configs: [{ name: 'balance.mode', configOperation: 0, value: chosen }] }]
  }).then(requireDone)
  const ask = () => confirmAction({
    title: `Set the mode to ${chosen}?`,
    loses: 'The cluster will no longer replace the replicas and voters of a lost node, or move replicas off full disks. ' +
      'After a failure, partitions stay under-replicated until you act.',
    words,
    label: 'Stop healing',
    run
  })
  const set = event => {
    event.preventDefault()
    const change = heals(mode) && !heals(chosen) ? ask() : run()
    change.then(() => setFailure(undefined)).catch(setFailure).finally(refresh)
  }
  return html`<form class="card" onSubmit=${set}><h2>Mode: ${mode}</h2>
    <div class="row">
      <${Field} of="select" aria-label="balance.mode" value=${chosen} onType=${setChosen}>
        ${Object.keys(MODES).map(name => html`<option value=${name}>${name}</option>`)}</>
      ${chosen !== mode && html`<button class="main">Set the mode</button>`}<span class="soft">${MODES[chosen]}</span>
    </div>
    <${Failure} error=${failure} /><${Command} words=${words} /></form>`
}

const History = ({ moves }) => html`<div class="card"><h2>History</h2>
  <${Table} empty="No move has finished yet." rows=${moves} id=${move => `${move.partition} ${move.endedMs}`} columns=${[
    { name: 'Finished (UTC)', show: move => time(move.endedMs).slice(0, 19) },
    { name: 'Result', show: move => move.cancelled ? html`<span class="warn-text">cancelled</span>` : 'done' },
    ...MOVE_COLUMNS
  ]} /><${Command} words=${['balance', '--history']} /></div>`
