// Questions about one topic, and the sentences that say what a change of it would lose.
import { html } from './vendor/preact-htm.js'
import { cluster, groups, kafka, offsets, positionOf, requireDone, topicsNamed } from './api.js'
import { confirmAction, count, number } from './parts.js'

export const TOPIC_RESOURCE = 2

const UNKNOWN_TOPIC = 3
const MOST_GROUPS = 10

/** A topic's metadata: its id, and its partitions in order. */
export async function describeTopic(name) {
  const [known] = await topicsNamed([name])
  if (known.errorCode === UNKNOWN_TOPIC) throw Object.assign(new Error(`There is no topic ${name}.`), { status: 404 })
  requireDone({ errorCode: known.errorCode })
  known.partitions.sort((a, b) => a.partitionIndex - b.partitionIndex)
  return known
}

/** `confirmAction` for a request that names a topic. The dialog may stay open for long, and another topic may take the name. */
export async function confirmOnTopic(topic, { run, ...texts }) {
  const { topicId } = await describeTopic(topic)
  return confirmAction({
    ...texts,
    run: async () => {
      if ((await describeTopic(topic)).topicId !== topicId) throw new Error(`Topic ${topic} was deleted and created again in the meantime. The new topic was not changed.`)
      return run()
    }
  })
}

/** A topic's settings, with their descriptions and the values that they override. */
export const describeSettings = topic => kafka('DESCRIBE_CONFIGS', {
  resources: [{ resourceType: TOPIC_RESOURCE, resourceName: topic, configurationKeys: null }], includeDocumentation: true, includeSynonyms: true
}).then(requireDone).then(answer => answer.results[0].configs)

export const sum = (rows, of) => rows.reduce((all, row) => all + of(row), 0)

/**
 * Returns the partitions with their `start` and `end` offsets, and for a time also `cut`: the offset of the first record that
 * is not older. Fails when a leader does not answer, since a part would look like the whole.
 */
export async function bounds(described, timeMs) {
  const [starts, ends, cuts] = await Promise.all([-2, -1, ...timeMs === undefined ? [] : [Math.max(0, timeMs)]]
    .map(timestamp => offsets([described], [described], timestamp)))
  return described.partitions.map(({ partitionIndex: partition, leaderId: leader }) => {
    const id = `${described.name}-${partition}`
    if (!starts.has(id) || !ends.has(id) || cuts && !cuts.has(id)) throw new Error(`The leader of partition ${partition} is not responding.`)
    const [start, end] = [starts.get(id), ends.get(id)]
    return { partition, leader, start, end, cut: cuts && (cuts.get(id) < 0 ? end : Math.min(Math.max(start, cuts.get(id)), end)) }
  })
}

/**
 * Returns a paragraph that names the groups with offsets on a topic.
 *
 * @param cuts for each partition that loses records, its `start` and the `cut` below which they go; all records if left out
 */
export async function readersOf(topic, cuts) {
  const { groups: all, silent, skipped } = await cluster().then(groups).catch(() => ({}))
  if (!all) return html`<p>The groups that read this topic could not be listed.</p>`
  const byPartition = cuts && new Map(cuts.map(one => [one.partition, one]))
  const unread = position => {
    if (!cuts) return Math.max(0, position.lag ?? 0)
    const lost = byPartition.get(position.partition)
    const next = positionOf(position)
    return lost && next !== undefined ? Math.max(0, lost.cut - Math.max(lost.start, next)) : 0
  }
  const readers = all.map(group => ({ name: group.groupId, positions: group.partitions.filter(one => one.topic === topic) }))
    .filter(group => group.positions.length > 0)
    .map(group => ({ ...group, unread: sum(group.positions, unread) }))
    .sort((a, b) => b.unread - a.unread)
  const unknown = skipped + all.filter(group => group.failure && group.failure.status !== 403).length
  const none = unknown === 0 && silent.length === 0 && 'No group that you are permitted to see has offsets on this topic.'
  return html`<p>${readers.length === 0 ? none : `${count(readers.length, 'group reads', 'groups read')} this topic: `}
    ${readers.slice(0, MOST_GROUPS).map((group, i) => html`${i > 0 && ', '}<b class="name">${group.name}</b>${
      group.unread > 0 && ` (has not read ${number(group.unread)} of these records)`}`)}
    ${readers.length > MOST_GROUPS && ' and more'}${readers.length > 0 && '.'}
    ${unknown > 0 && ` The offsets of ${count(unknown, 'group')} could not be read.`}
    ${silent.length > 0 && ` The groups coordinated by node ${silent.join(', ')} could not be listed.`}</p>`
}

/** Says which failures acknowledged records survive with a number of replicas. */
export function durabilityOf(replicas) {
  if (replicas === 1) return 'With 1 replica, the loss of one disk loses the records, and a partition is offline whenever its node is down.'
  if (replicas === 2) return 'With 2 replicas, writes with acks=all pause while one of them is down. With min.insync.replicas=1, they continue on a single disk.'
  return `With ${replicas} replicas, acknowledged records survive the loss of ${count(Math.floor(replicas / 2), 'disk')} at the same time.`
}
