// Asks the node; what Kafka's clients can ask goes by the same messages as JSON.

/** With this header, a node does not make the browser ask for a password itself. */
const OF_CONSOLE = { 'X-Requested-With': 'console' }

export async function ask(path, options = {}) {
  const response = await fetch(path, { ...options, headers: { ...OF_CONSOLE, ...options.headers } }).catch(error => {
    throw error.name === 'AbortError' ? error : new Error('The node that serves this page is not responding.')
  })
  if (response.status === 401 && path.startsWith('api/')) dispatchEvent(new Event('unauthenticated'))
  if (!response.ok) throw Object.assign(new Error(await reasonOf(response) || response.statusText), { status: response.status })
  return response
}

/** The schema registry's errors are JSON, all others text. */
const reasonOf = async response => /json/.test(response.headers.get('Content-Type')) ? (await response.json()).message : (await response.text()).trim()

export const get = path => ask(path).then(response => response.json())

export const post = (path, body) =>
  ask(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }).then(response => response.json())

/** The node reads typed values as the commands do: `{ setting, text }`, `{ quota, text }`, `{ user }` or `{ time }`. */
export const typedValue = query => get(`api/v1/values?${new URLSearchParams(query)}`).then(answer => answer.value)

/** Kafka's answers often have only a number. */
const REFUSALS = {
  3: 'There is no such topic or partition.',
  5: 'The partition currently has no leader.',
  15: 'The coordinator is not available.',
  16: 'The coordinator has moved to another node.',
  25: 'The group has active members. Stop them first.',
  29: 'Your ACLs do not allow this on the topic.',
  30: 'Your ACLs do not allow this on the group.',
  31: 'Your ACLs do not allow this on the cluster.',
  53: 'Your ACLs do not allow this on the transaction.',
  68: 'The group has active members. Stop them first.',
  69: 'There is no such group.',
  86: 'Active members of the group read this topic. Stop them first.'
}

const FORBIDDEN = [29, 30, 31, 53]

/** Fails with the first refusal anywhere in an answer. */
export function requireDone(answer) {
  JSON.stringify(answer, (name, value) => {
    if (!value || !value.errorCode) return value
    const error = new Error(value.errorMessage || REFUSALS[value.errorCode] || `The request failed with error code ${value.errorCode}.`)
    throw FORBIDDEN.includes(value.errorCode) ? Object.assign(error, { status: 403 }) : error
  })
  return answer
}

/** One API of the Kafka protocol, answered by this node or another. */
export const kafka = (api, body = {}, { node, version } = {}) => {
  const query = new URLSearchParams()
  if (node !== undefined) query.set('node', node)
  if (version !== undefined) query.set('version', version)
  const answer = post(`api/v1/kafka/${api}?${query}`, body)
  return node === undefined ? answer : Promise.race([answer, late(node)])
}

const TIMEOUT_MS = 8000

/** A node that hangs would else hold up the page. */
const late = node => new Promise((resolve, reject) => setTimeout(() => reject(new Error(`Node ${node} is not responding.`)), TIMEOUT_MS))

export async function cluster() {
  const { clusterId, controllerId, brokers } = await kafka('DESCRIBE_CLUSTER', { includeFencedBrokers: true })
  return { id: clusterId, controller: controllerId, nodes: brokers, live: brokers.filter(node => !node.isFenced) }
}

/** The metadata of some topics. One that is missing or forbidden has an `errorCode` and no partitions. */
export const topicsNamed = async names => names.length === 0 ? [] : (await kafka('METADATA', {
  topics: [...new Set(names)].map(name => ({ topicId: 'AAAAAAAAAAAAAAAAAAAAAA', name })), allowAutoTopicCreation: false
})).topics

const ASKER = { clientSoftwareName: 'barnabas-console', clientSoftwareVersion: '1' }
export const FEATURE = 'barnabas.metadata.version'
const LEVEL = features => features.find(one => one.name === FEATURE)

/** The cluster's feature level, and the newest one that the release of a node can run at; without an id, of this node. */
export const featureLevels = node => kafka('API_VERSIONS', ASKER, { node, version: 4 })
  .then(answer => ({ newest: LEVEL(answer.supportedFeatures).maxVersion, now: LEVEL(answer.finalizedFeatures).maxVersionLevel }))

/** The answers of all live nodes in one list. Those that give none are `silent`, so that a page can say what it lacks. */
export async function everywhere(known, question) {
  const silent = []
  const answers = await Promise.all(known.live.map(({ brokerId: node }) => question(node).catch(() => { silent.push(node); return [] })))
  return { all: answers.flat(), silent }
}

/** The remote storage, of all topics or of one; undefined when the cluster has none, or the user may not see it. */
export const storage = topic => get(`api/v1/storage${topic === undefined ? '' : `?${new URLSearchParams({ topic })}`}`)
  .then(report => report.url ? report : undefined, error => {
    if (!(error.status < 500)) throw error
  })

/** Topics that Barnabas or Kafka's tools keep for themselves. */
export const isInternal = topic => topic.startsWith('_')

/** Whether a group takes records as from a queue (KIP-932). */
export const isQueue = group => group.groupType === 'share'

/** Where a group goes on in a partition; undefined if it has no position there. */
export const positionOf = one => [one.committed, one.start].find(offset => offset >= 0)

/** Each group's lag takes a request. */
const MOST_LAGS = 2000

/**
 * Every group, with how far it is behind, those that are furthest first. The positions of `skipped` groups are not read; groups with
 * members are skipped last.
 */
export async function groups(known) {
  const { all: listed, silent } = await everywhere(known, node => groupsOf(node))
  // Two nodes list a group that has just moved.
  const all = [...new Map(listed.map(one => [one.groupId, one])).values()]
  all.sort((a, b) => (a.groupState === 'Empty') - (b.groupState === 'Empty') || a.groupId.localeCompare(b.groupId))
  const found = await withLags(all.slice(0, MOST_LAGS))
  const skipped = all.slice(MOST_LAGS).map(one => ({ ...one, partitions: [] }))
  found.sort((a, b) => (b.lag || 0) - (a.lag || 0) || a.groupId.localeCompare(b.groupId))
  return { silent, groups: found.concat(skipped), skipped: skipped.length }
}

const groupsOf = node => kafka('LIST_GROUPS', {}, { node })
  .then(requireDone)
  .then(answer => answer.groups.map(group => ({ ...group, coordinator: node })))

/** One group, from the node that coordinates it now. */
export async function group(name) {
  const { coordinators: [found] } = await kafka('FIND_COORDINATOR', { keyType: 0, coordinatorKeys: [name] })
  if (found.errorCode) throw new Error(`Group ${name} currently has no coordinator: ${found.errorMessage || `error ${found.errorCode}`}`)
  const listed = await groupsOf(found.nodeId)
    .catch(() => { throw new Error(`Node ${found.nodeId}, which coordinates the group, is not responding. Another node will take over shortly.`) })
  const one = listed.find(each => each.groupId === name)
  if (!one) throw Object.assign(new Error(`There is no group ${name}.`), { status: 404 })
  return (await withLags([one]))[0]
}

/**
 * Adds the partitions that each group reads, or the `failure` to read its positions. The lag is not known without a position or
 * without a leader.
 */
async function withLags(all) {
  const answers = await Promise.allSettled(all.map(one => isQueue(one) ? queuePositions(one) : committed(one)))
  const described = await topicsNamed(answers.flatMap(({ value }, i) => value && !isQueue(all[i]) ? value.map(topic => topic.name) : []))
  const byName = new Map(described.map(topic => [topic.name, topic]))
  const positions = answers.map(({ value }, i) => isQueue(all[i]) ? value : value?.flatMap(topic => onAllPartitions(topic, byName.get(topic.name))))
  const read = positions.flatMap((of, i) => of && !isQueue(all[i])
    ? of.map(one => ({ name: one.topic, partitions: [{ partitionIndex: one.partition }] })) : [])
  const remote = read.length > 0 ? await storage().catch(() => undefined) : undefined
  const [starts, ends, stable] = await Promise.all([logStarts(described, read, remote), offsets(described, read, -1), offsets(described, read, -1, 1)])
  const onlyMarkers = markerSearch(stable)
  return Promise.all(all.map(async (one, i) => {
    const partitions = await Promise.all((positions[i] || []).map(async each => {
      if (isQueue(one)) return each
      const end = ends.get(`${each.topic}-${each.partition}`)
      if (end === undefined || each.committed === undefined) return { ...each, end }
      // Records that were deleted before the group read them are not lag.
      const deleted = Math.max(0, (starts.get(`${each.topic}-${each.partition}`) ?? 0) - each.committed)
      const from = each.committed + deleted
      return { ...each, end, deleted, lag: from >= end || await onlyMarkers(each, from, end) ? 0 : end - from }
    }))
    const counted = partitions.filter(each => each.lag >= 0)
    return {
      ...one,
      failure: answers[i].reason,
      partitions,
      lag: counted.length ? counted.reduce((sum, each) => sum + each.lag, 0) : undefined,
      uncounted: partitions.length - counted.length
    }
  }))
}

/** As in the class MarkerLag. */
const MAX_MARKERS = 1000
/** Each position takes a request. Further ones count as lag until a later refresh has read them. */
const MAX_MARKER_READS = 48
const MARKER_WAIT_MS = 2000
const MARKERS_KEPT_MS = 60000
const searched = new Map()

/** Returns a function that resolves to whether only transaction markers follow a position, and to false if that cannot be read. */
function markerSearch(stableOffsets) {
  let reads = 0
  return ({ topic, partition }, from, end) => {
    // The records of an open transaction are lag, but a read does not return them.
    if (end - from > MAX_MARKERS || !(stableOffsets.get(`${topic}-${partition}`) >= end)) return false
    const key = JSON.stringify([topic, partition, from, end])
    if (!searched.has(key) && reads++ < MAX_MARKER_READS) {
      const lines = []
      searched.set(key, records({ topic, partition, from, limit: 1 }, AbortSignal.timeout(MARKER_WAIT_MS), more => lines.push(...more))
        .then(() => !lines.some(line => line.offset < end || 'unread' in line || 'error' in line), () => false))
      setTimeout(() => searched.delete(key), MARKERS_KEPT_MS)
    }
    return searched.get(key) ?? false
  }
}

/** How far a share group is, and who has which records. */
const queuePositions = one => get(`api/v1/queue?${new URLSearchParams({ group: one.groupId })}`).then(answer => answer.partitions)

/** The topics that a group has committed on, with its offsets. */
async function committed(one) {
  const answer = await kafka(
    'OFFSET_FETCH',
    { groups: [{ groupId: one.groupId, memberId: null, memberEpoch: -1, topics: null }], requireStable: false },
    { node: one.coordinator, version: 9 }
  ).then(requireDone)
  return answer.groups[0].topics
}

/** Returns a row for each partition of a topic, also for those on which the group has not committed. */
function onAllPartitions(topic, described) {
  const at = new Map(topic.partitions.map(partition => [partition.partitionIndex, partition.committedOffset]))
  const others = (described?.partitions ?? []).map(each => each.partitionIndex)
  return [...new Set([...at.keys(), ...others])].sort((a, b) => a - b)
    .map(partition => ({ topic: topic.name, partition, committed: at.get(partition) }))
}

/** The log start offsets, without topics whose leader has not read its manifest: the request would wait for that. */
function logStarts(described, topics, remote) {
  const tiered = new Map(Object.entries(remote ? remote.topics : {}))
  return offsets(described, topics.filter(({ name }) => !(tiered.get(name) || {}).unknown), -2)
}

/**
 * Offsets by timestamp (-2 the first, -1 the end), as Map of "topic-partition"; -1 where no record is that young.
 *
 * @param described the metadata of the topics, which names the leaders
 */
export async function offsets(described, topics, timestamp, isolationLevel = 0) {
  const leaders = new Map()
  described.forEach(topic => topic.partitions.forEach(partition =>
    leaders.set(`${topic.name}-${partition.partitionIndex}`, partition.leaderId)))
  const byLeader = new Map()
  const asked = new Set()
  topics.forEach(topic => topic.partitions.forEach(({ partitionIndex }) => {
    const id = `${topic.name}-${partitionIndex}`
    const leader = leaders.get(id)
    if (leader === undefined || leader < 0 || asked.has(id)) return
    asked.add(id)
    const ofLeader = byLeader.get(leader) || byLeader.set(leader, new Map()).get(leader)
    const partitions = ofLeader.get(topic.name) || ofLeader.set(topic.name, []).get(topic.name)
    partitions.push({ partitionIndex, currentLeaderEpoch: -1, timestamp })
  }))
  const ends = new Map()
  await Promise.all([...byLeader].map(([node, ofLeader]) => kafka(
    'LIST_OFFSETS',
    { replicaId: -1, isolationLevel, topics: [...ofLeader].map(([name, partitions]) => ({ name, partitions })) },
    { node, version: 7 }
  ).then(answer => answer.topics.forEach(topic => topic.partitions.forEach(partition => {
    if (partition.errorCode === 0) ends.set(`${topic.name}-${partition.partitionIndex}`, partition.offset)
  }))).catch(() => {})))
  return ends
}

/** Lines of JSON as they come, until the end or until the signal stops it. */
export async function records(query, signal, each, page = 'records') {
  const response = await ask(`api/v1/${page}?${new URLSearchParams(query)}`, { signal })
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
  let rest = ''
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return
    const lines = (rest + value).split('\n')
    rest = lines.pop()
    each(lines.filter(line => line).map(line => JSON.parse(line)))
  }
}
