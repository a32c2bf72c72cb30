// Writes orders in two versions of a schema that refers to another, in each format, and reads them back. The second version has
// its id in a header, and a third one is refused.
const assert = require('assert/strict')
const fs = require('fs')
const { Kafka, logLevel } = require('kafkajs')
const { createFileRegistry, createMutableRegistry, fromBinary, fromJson } = require('@bufbuild/protobuf')
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt')
const confluent = require('@confluentinc/schemaregistry')
const { version } = require('@confluentinc/schemaregistry/package.json')

const { VALUE } = confluent.SerdeType
const OLD = Array.from({ length: 100 }, (_, i) => ({ amount: i + 1, address: { city: 'Zürich' } }))
const NEW = Array.from({ length: 100 }, (_, i) => ({ amount: i + 101, address: { city: 'Kraków' }, note: `note ${i}` }))
const kafka = new Kafka({ brokers: process.env.SERVERS.split(','), logLevel: logLevel.NOTHING })
const admin = kafka.admin()
const producer = kafka.producer()

// A client with an empty cache, so that a reader has to ask for what a writer registered.
const registry = () => new confluent.SchemaRegistryClient({ baseURLs: [process.env.REGISTRY] })
const text = (file) => fs.readFileSync(`${process.env.SCHEMAS}/${file}`, 'utf8')

// The serializers for Avro and JSON take no schema: it is registered first, and they write with the subject's latest.
function latestWriter(Serializer, schemaType, suffix, addressName) {
  return async (topic, version, config) => {
    const client = registry()
    const subject = `${topic}-address`
    await client.register(subject, { schemaType, schema: text(`address.${suffix}`) })
    const references = [{ name: addressName, subject, version: 1 }]
    await client.register(`${topic}-value`, { schemaType, schema: text(`order-${version}.${suffix}`), references })
    const serializer = new Serializer(client, VALUE, { useLatestVersion: true, validate: true, ...config })
    return (order, headers) => serializer.serialize(topic, order, headers)
  }
}

// The serializer for Protobuf registers a message's file, and the one that it imports.
async function protobufWriter(topic, version, config) {
  const files = createFileRegistry(fromBinary(FileDescriptorSetSchema, fs.readFileSync(`${process.env.WORK}/order-${version}.binpb`)))
  const settings = { autoRegisterSchemas: true, registry: createMutableRegistry(files), ...config }
  const serializer = new confluent.ProtobufSerializer(registry(), VALUE, settings)
  return (order, headers) => serializer.serialize(topic, fromJson(files.getMessage('shop.Order'), order), headers)
}

async function send(topic, writer, version, orders, config = {}) {
  const serialize = await writer(topic, version, config)
  const messages = []
  for (const order of orders) {
    const headers = {}
    messages.push({ value: await serialize(order, headers), headers })
  }
  await producer.send({ topic, messages })
}

async function receive(topic, count) {
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 })
  await consumer.subscribe({ topics: [topic], fromBeginning: true })
  const messages = []
  await new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`${topic}: ${messages.length} of ${count} records within a minute`)), 60000).unref()
    consumer.run({ eachMessage: async ({ message }) => messages.push(message) === count && resolve() }).catch(reject)
  })
  await consumer.disconnect()
  return messages
}

async function evolve(name, writer, Deserializer) {
  const topic = `schemas-javascript-${name}`
  await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] })
  await send(topic, writer, '1', OLD)
  await send(topic, writer, '2', NEW, { schemaIdSerializer: confluent.HeaderSchemaIdSerializer })
  await assert.rejects(send(topic, writer, 'incompatible', [{ ...NEW[0], amount: 'many' }]), { status: 409 })
  assert.deepEqual(await registry().getAllVersions(`${topic}-value`), [1, 2])
  assert.equal((await registry().getLatestSchemaMetadata(`${topic}-value`)).references.length, 1)

  const messages = await receive(topic, OLD.length + NEW.length)
  assert.equal(messages.filter(({ headers }) => confluent.VALUE_SCHEMA_ID_HEADER in headers).length, NEW.length)
  const deserializer = new Deserializer(registry(), VALUE, { validate: true })
  const orders = []
  for (const { value, headers } of messages) orders.push(await deserializer.deserialize(topic, value, headers))
  // Without the classes of Avro and the type names of Protobuf.
  const plain = JSON.parse(JSON.stringify(orders, (key, value) => (key === '$typeName' ? undefined : value)))
  assert.deepEqual(plain, [...OLD, ...NEW])
}

async function main() {
  await admin.connect()
  await producer.connect()
  await evolve('avro', latestWriter(confluent.AvroSerializer, 'AVRO', 'avsc', 'shop.Address'), confluent.AvroDeserializer)
  await evolve('protobuf', protobufWriter, confluent.ProtobufDeserializer)
  await evolve('json', latestWriter(confluent.JsonSerializer, 'JSON', 'json', 'address.json'), confluent.JsonDeserializer)
  await producer.disconnect()
  await admin.disconnect()
  console.log(`@confluentinc/schemaregistry|${version}|Avro, Protobuf and JSON Schema: registration, references, evolution, `
    + 'rejection of an incompatible change, ids in headers')
}

main().catch((error) => {
  console.error(error)
  process.exit(1)
})
