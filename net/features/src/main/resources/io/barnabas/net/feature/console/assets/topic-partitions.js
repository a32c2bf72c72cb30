// A topic's tab with its partitions: leaders, replicas, sizes and rates.
import { html } from './vendor/preact-htm.js'
import { kafka, requireDone } from './api.js'
import { Answer, Command, count, Field, number, operands, Silent, Table, useAnswer } from './parts.js'
import { TopicStorage } from './storage.js'
import { confirmOnTopic, describeTopic, durabilityOf } from './topic-state.js'
import { size, usage, usageColumns } from './traffic.js'

const PAGE = 100

async function partitionsOf(topic) {
  const [{ partitions }, moves] = await Promise.all([describeTopic(topic), kafka('LIST_PARTITION_REASSIGNMENTS', { topics: null })])
  const moving = new Map(moves.topics.filter(one => one.name === topic).flatMap(one => one.partitions).map(one => [one.partitionIndex, one]))
  return partitions.map(partition => ({ ...partition, move: moving.get(partition.partitionIndex) }))
}

/** Number() alone would read an empty item as node 0. */
function nodeId(text) {
  if (!/^\s*\d+\s*$/.test(text)) throw new Error('Enter node ids separated by commas, such as 1, 2, 3.')
  return Number(text)
}

const nodeList = ids => `${ids.length > 1 ? 'nodes' : 'node'} ${ids.join(', ')}`

/** Asks, and then gives a partition the replicas that were typed. */
async function move(topic, { partitionIndex, replicaNodes }, held, text) {
  const replicas = text.split(',').map(nodeId)
  if (replicas.join() === replicaNodes.join()) return false
  if (new Set(replicas).size < replicas.length) throw new Error('A node can hold only one replica of a partition.')
  const { brokers } = await kafka('DESCRIBE_CLUSTER', { includeFencedBrokers: true })
  const unknown = replicas.find(id => !brokers.some(node => node.brokerId === id))
  if (unknown !== undefined) throw new Error(`There is no node ${unknown}.`)
  const added = replicas.filter(id => !replicaNodes.includes(id))
  const removed = replicaNodes.filter(id => !replicas.includes(id))
  const isFewer = replicas.length < replicaNodes.length
  return confirmOnTopic(topic, {
    title: isFewer ? `Reduce ${topic}:${partitionIndex} from ${replicaNodes.length} to ${count(replicas.length, 'replica')}?`
      : `Move ${topic}:${partitionIndex} to ${nodeList(replicas)}?`,
    loses: html`${added.length > 0 && html`<p>The partition (${size(held?.bytes)}) will be copied to ${nodeList(added)} first.</p>`}
      ${removed.length > 0 && html`<p>The ${removed.length > 1 ? 'replicas' : 'replica'} on ${nodeList(removed)} (${size(held?.bytes)}) will be deleted.</p>`}
      <p>${isFewer ? durabilityOf(replicas.length) : `No records are lost. Node ${replicas[0]} is the preferred leader.`}</p>`,
    words: ['partition', 'move', ...operands(`${topic}:${partitionIndex}`), '--to', replicas.join(',')],
    label: isFewer ? 'Reduce the replicas' : 'Move',
    run: () => kafka('ALTER_PARTITION_REASSIGNMENTS', { timeoutMs: 30000, topics: [{ name: topic, partitions: [{ partitionIndex, replicas }] }] })
      .then(requireDone)
  })
}

/** The nodes that are to have a partition, changed by hand; while it moves, what is still missing. */
function Replicas({ topic, partition, held }) {
  const now = partition.replicaNodes.join(', ')
  if (partition.move) {
    const { addingReplicas: adding, removingReplicas: removing } = partition.move
    return html`${now} <span class="warn-text">${adding.length > 0 ? `moving to ${adding.join(', ')}` : `leaving ${removing.join(', ')}`}</span>`
  }
  return html`<${Field} class="mono" size="10" aria-label=${`Replicas of partition ${partition.partitionIndex}`} value=${now}
    onSet=${text => move(topic, partition, held, text)} />`
}

export function Partitions({ topic, query, at, remote, verdict }) {
  const first = /^\d+$/.test(query.first) ? Number(query.first) : 0
  const state = useAnswer(() => partitionsOf(topic), [topic], 3000)
  const { answer: report, error } = useAnswer(() => usage({ topic, first, count: PAGE }), [topic, first], 5000)
  const held = new Map(report && !error ? report.partitions.map(one => [one.partition, one]) : [])
  // The metadata name the last leader until another one is elected.
  const leaders = new Map((verdict ? verdict.unavailable : []).filter(one => one.topic === topic).map(one => [one.partition, one.leader]))
  const leaderOf = partition => leaders.get(partition.partitionIndex) ?? partition.leaderId
  const traffic = index => `#/topics/${encodeURIComponent(topic)}/traffic?partition=${index}`
  return html`<div class="card"><${Answer} state=${state} what="the partitions">${partitions => html`
    ${report && html`<${Silent} nodes=${report.silent} lacks="some traffic" />`}
    <${Table} rows=${partitions.slice(first, first + PAGE)} id=${partition => partition.partitionIndex} columns=${[
      { name: 'Partition', show: ({ partitionIndex: index }) => html`<a href=${traffic(index)} aria-label=${`Traffic of partition ${index}`}>${index}</a>` },
      { name: 'Leader', show: partition => leaderOf(partition) < 0 ? html`<span class="bad-text">none</span>` : leaderOf(partition) },
      { name: 'Leader epoch', right: true, show: partition => number(partition.leaderEpoch) },
      { name: 'Replicas', show: partition => html`<${Replicas} topic=${topic} partition=${partition} held=${held.get(partition.partitionIndex)} />` },
      { name: 'ISR', show: partition => html`<span class=${partition.isrNodes.length < partition.replicaNodes.length ? 'warn-text' : ''}>
        ${partition.isrNodes.join(', ')}</span>` },
      ...usageColumns(partition => held.get(partition.partitionIndex))
    ]} />
    ${partitions.length > PAGE && html`<p class="row">
      <span class="soft">Partitions ${number(first)} to ${number(Math.min(first + PAGE, partitions.length) - 1)} of ${number(partitions.length)}</span>
      ${first > 0 && html`<a href=${`${at}?first=${Math.max(0, first - PAGE)}`}>Previous</a>`}
      ${first + PAGE < partitions.length && html`<a href=${`${at}?first=${first + PAGE}`}>Next</a>`}
      <${Field} type="number" min="0" aria-label="Go to partition" placeholder="Go to partition" onSet=${text => { location.hash = `${at}?first=${text}` }} /></p>`}
    <${Command} words=${['partition', 'describe', ...operands(topic)]} />`}</></div>
    ${remote && remote.partitions.length > 0 && html`<${TopicStorage} topic=${topic} report=${remote} />`}`
}
