// Two members of a group share orders, with both protocols of groups, while more come; then transactions and the
// administrator's calls. Every record is accounted for.
const assert = require('assert')
const { KafkaJS, librdkafkaVersion } = require('@confluentinc/kafka-javascript')
const { version } = require('@confluentinc/kafka-javascript/package.json')

const ORDERS = 2000
const kafka = new KafkaJS.Kafka({ kafkaJS: { brokers: process.env.SERVERS.split(','), logLevel: KafkaJS.logLevel.ERROR } })
const admin = kafka.admin()

async function until(what, condition) {
  const deadline = Date.now() + 60000
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`${what}: not within a minute`)
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
}

// Starts a consumer that enters what it reads in a map, from place to value.
async function read(seen, topic, groupId, config = {}) {
  const consumer = kafka.consumer({ kafkaJS: { groupId, fromBeginning: true }, ...config })
  await consumer.connect()
  await consumer.subscribe({ topics: [topic] })
  await consumer.run({
    eachMessage: async ({ partition, message }) => {
      seen.set(`${partition}:${message.offset}`, `${message.key}=${message.value} ${message.headers?.source}`)
    },
  })
  return consumer
}

async function groups(protocol) {
  const topic = `confluent-javascript-${protocol}`
  await admin.createTopics({ topics: [{ topic, numPartitions: 4, replicationFactor: 3 }] })
  const producer = kafka.producer({ 'enable.idempotence': true, 'compression.codec': 'lz4' })
  await producer.connect()
  const send = (from, to) => {
    const messages = []
    for (let i = from; i < to; i++) messages.push({ key: `k${i}`, value: `v${i}`, headers: { source: 'node' } })
    return producer.send({ topic, messages })
  }

  const seen = new Map()
  await send(0, ORDERS / 2)
  const first = await read(seen, topic, topic, { 'group.protocol': protocol })
  await until('the first half', () => seen.size === ORDERS / 2)
  assert.equal(first.assignment().length, 4)
  const second = await read(seen, topic, topic, { 'group.protocol': protocol })
  await until('the rebalance', () => first.assignment().length === 2 && second.assignment().length === 2)
  const { groups } = await admin.describeGroups([topic])
  assert.equal(groups[0].members.length, 2)
  await send(ORDERS / 2, ORDERS)
  await until('the second half', () => seen.size === ORDERS)
  const expected = Array.from({ length: ORDERS }, (_, i) => `k${i}=v${i} node`)
  assert.deepEqual([...seen.values()].sort(), expected.sort())
  await producer.disconnect()
  await first.disconnect()
  await second.disconnect()

  const ends = await admin.fetchTopicOffsets(topic)
  assert.equal(ends.reduce((sum, { high }) => sum + Number(high), 0), ORDERS)
  const [{ partitions }] = await admin.fetchOffsets({ groupId: topic, topics: [topic] })
  assert.deepEqual(
    partitions.map(({ partition, offset }) => `${partition}:${offset}`).sort(),
    ends.map(({ partition, high }) => `${partition}:${high}`).sort(),
  )
}

async function transactions() {
  const topic = 'confluent-javascript-payments'
  await admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: 3 }] })
  const consumer = await read(new Map(), 'confluent-javascript-classic', 'confluent-javascript-payments')
  await until('a member of the group', () => consumer.assignment().length > 0)
  const producer = kafka.producer({ 'transactional.id': 'confluent-javascript' })
  await producer.connect()
  for (let i = 0; i < 20; i++) {
    const transaction = await producer.transaction()
    await transaction.send({ topic, messages: [{ key: 'a', value: `${i}` }, { key: 'b', value: `${i}` }] })
    const partitions = [{ partition: 0, offset: `${i}` }]
    await transaction.sendOffsets({ consumer, topics: [{ topic: 'confluent-javascript-classic', partitions }] })
    await (i % 2 ? transaction.abort() : transaction.commit())
  }
  await producer.disconnect()

  const committed = new Map()
  const all = new Map()
  const readers = [
    await read(committed, topic, 'confluent-javascript-committed'),
    await read(all, topic, 'confluent-javascript-all', { 'isolation.level': 'read_uncommitted' }),
  ]
  await until('the transactions', () => committed.size >= 20 && all.size >= 40)
  const even = Array.from({ length: 10 }, (_, i) => [`a=${2 * i} undefined`, `b=${2 * i} undefined`]).flat()
  assert.deepEqual([...committed.values()], even)
  assert.equal(all.size, 40)
  for (const reader of [consumer, ...readers]) await reader.disconnect()
}

async function administration() {
  const topic = 'confluent-javascript-classic'
  assert.ok((await admin.listTopics()).includes(topic))
  const [{ partitions }] = await admin.fetchTopicMetadata({ topics: [topic] })
  assert.deepEqual(partitions.map(({ isr }) => isr.length), [3, 3, 3, 3])
  await admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '10' }] })
  const [{ low }] = (await admin.fetchTopicOffsets(topic)).filter(({ partition }) => partition === 0)
  assert.equal(low, '10')
  const later = await admin.fetchTopicOffsetsByTimestamp(topic, Date.now() + 3600000)
  assert.equal(later.reduce((sum, { offset }) => sum + Number(offset), 0), ORDERS)

  const ours = async () => (await admin.listGroups()).groups.filter(({ groupId }) => groupId.startsWith('confluent-javascript'))
  const names = (await ours()).map(({ groupId }) => groupId)
  assert.equal(names.length, 5)
  await admin.deleteGroups(names)
  assert.equal((await ours()).length, 0)
  await admin.deleteTopics({ topics: [topic] })
  await until('the end of the topic', async () => !(await admin.listTopics()).includes(topic))
}

async function main() {
  await admin.connect()
  await groups('classic')
  await groups('consumer')
  await transactions()
  await administration()
  await admin.disconnect()
  console.log(`@confluentinc/kafka-javascript|${version} (librdkafka ${librdkafkaVersion})|produce, groups that rebalance with `
    + 'both protocols, transactions, and admin requests')
}

main().catch((error) => {
  console.error(error)
  process.exit(1)
})
