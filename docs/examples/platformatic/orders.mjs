// Two members of a group share orders, with both protocols of groups, while more come; then transactions and the
// administrator's calls. Every record is accounted for.
import assert from 'node:assert'
import { readFile } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { Admin, Consumer, Producer, stringDeserializers, stringSerializers } from '@platformatic/kafka'

const ORDERS = 2000
const cluster = { clientId: 'platformatic', bootstrapBrokers: process.env.SERVERS.split(',') }
const admin = new Admin(cluster)

async function until(what, condition) {
  const deadline = Date.now() + 60000
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`${what}: not within a minute`)
    await pause(100)
  }
}

// Starts a consumer that enters what it reads in a map, from place to value.
async function read(seen, topic, groupId, options = {}) {
  const consumer = new Consumer({ ...cluster, groupId, deserializers: stringDeserializers, ...options })
  const stream = await consumer.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest', autocommit: 500 })
  stream.on('data', ({ partition, offset, key, value, headers }) => {
    seen.set(`${partition}:${offset}`, `${key}=${value} ${headers.get('source')}`)
  })
  return consumer
}

const partitionsOf = (consumer) => consumer.assignments?.flatMap(({ partitions }) => partitions).length ?? 0

async function groups(groupProtocol) {
  const topic = `platformatic-${groupProtocol}`
  await admin.createTopics({ topics: [topic], partitions: 4, replicas: 3 })
  const producer = new Producer({ ...cluster, serializers: stringSerializers, idempotent: true, compression: 'gzip' })
  const send = (from, to) => {
    const messages = []
    for (let i = from; i < to; i++) messages.push({ topic, key: `k${i}`, value: `v${i}`, headers: { source: 'node' } })
    return producer.send({ messages })
  }

  const seen = new Map()
  await send(0, ORDERS / 2)
  const first = await read(seen, topic, topic, { groupProtocol })
  await until('the first half', () => seen.size === ORDERS / 2)
  assert.equal(partitionsOf(first), 4)
  const second = await read(seen, topic, topic, { groupProtocol })
  await until('the rebalance', () => partitionsOf(first) === 2 && partitionsOf(second) === 2)
  await send(ORDERS / 2, ORDERS)
  await until('the second half', () => seen.size === ORDERS)
  const expected = Array.from({ length: ORDERS }, (_, i) => `k${i}=v${i} node`)
  assert.deepEqual([...seen.values()].sort(), expected.sort())

  const committed = async () => {
    const [{ topics }] = await admin.listConsumerGroupOffsets({ groups: [topic] })
    return topics.flatMap(({ partitions }) => partitions).reduce((sum, { committedOffset }) => sum + Number(committedOffset), 0)
  }
  await until('the commits', async () => (await committed()) === ORDERS)
  for (const client of [producer, first, second]) await client.close(true)
}

async function transactions() {
  const topic = 'platformatic-payments'
  await admin.createTopics({ topics: [topic], partitions: 1, replicas: 3 })
  const producer = new Producer({ ...cluster, serializers: stringSerializers, transactionalId: 'platformatic', idempotent: true })
  for (let i = 0; i < 20; i++) {
    const transaction = await producer.beginTransaction()
    await transaction.send({ messages: [{ topic, key: 'a', value: `${i}` }, { topic, key: 'b', value: `${i}` }] })
    await (i % 2 ? transaction.abort() : transaction.commit())
  }

  const committed = new Map()
  const all = new Map()
  const readers = [
    await read(committed, topic, 'platformatic-committed'),
    await read(all, topic, 'platformatic-all', { isolationLevel: 0 }),
  ]
  await until('the transactions', () => committed.size >= 20 && all.size >= 40)
  const even = Array.from({ length: 10 }, (_, i) => [`a=${2 * i} undefined`, `b=${2 * i} undefined`]).flat()
  assert.deepEqual([...committed.values()], even)
  assert.equal(all.size, 40)
  for (const client of [producer, ...readers]) await client.close(true)
}

async function administration() {
  const topic = 'platformatic-classic'
  const resource = { resourceType: 2, resourceName: topic }
  await admin.incrementalAlterConfigs({
    resources: [{ ...resource, configs: [{ name: 'retention.ms', configOperation: 0, value: '7200000' }] }],
  })
  await until('the new setting', async () => {
    const [{ configs }] = await admin.describeConfigs({ resources: [{ ...resource, configurationKeys: ['retention.ms'] }] })
    return configs[0].value === '7200000'
  })
  await admin.createPartitions({ topics: [{ name: topic, count: 6, assignments: [] }] })
  await until('the new partitions', async () => {
    const { topics } = await admin.metadata({ topics: [topic], forceUpdate: true })
    return topics.get(topic).partitionsCount === 6
  })
  await admin.deleteRecords({ topics: [{ name: topic, partitions: [{ partition: 0, offset: 10n }] }] })
  const earliest = { partitionIndex: 0, timestamp: -2n }
  const [{ partitions }] = await admin.listOffsets({ topics: [{ name: topic, partitions: [earliest] }] })
  assert.equal(partitions[0].offset, 10n)

  const ours = async () => {
    const groups = await admin.listGroups({ types: ['classic', 'consumer'] })
    return [...groups.keys()].filter((id) => id.startsWith('platformatic'))
  }
  assert.equal((await ours()).length, 4)
  await admin.deleteGroups({ groups: await ours() })
  assert.equal((await ours()).length, 0)
  await admin.deleteTopics({ topics: [topic] })
  await until('the end of the topic', async () => !(await admin.listTopics()).includes(topic))
}

await groups('classic')
await groups('consumer')
await transactions()
await administration()
await admin.close()
const { version } = JSON.parse(await readFile(new URL('node_modules/@platformatic/kafka/package.json', import.meta.url)))
console.log(`@platformatic/kafka|${version}|produce, groups that rebalance with both protocols, transactions, and admin `
  + 'requests')
