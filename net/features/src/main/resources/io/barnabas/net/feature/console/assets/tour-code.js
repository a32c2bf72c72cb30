// The code that the tour shows, in each language. A language gives blocks for each step: lines for a shell, or a file to save.
import { shell } from './parts.js'

const PASSWORD = 'BARNABAS_PASSWORD'
const SCRAM = ['SCRAM-SHA-512', 'SCRAM-SHA-256']

/** The SCRAM of librdkafka before 2.6.1 is faulty, and Sarama's needs another library. */
const PLAIN_FIRST = ['PLAIN', ...SCRAM]
const SCRAM_FIRST = [...SCRAM, 'PLAIN']

/** A string literal of Java, Python, JavaScript and Go alike. */
const text = value => JSON.stringify(value)

const hex = letter => letter.charCodeAt(0).toString(16).padStart(4, '0')

/** For files whose encoding the reader guesses. */
const ascii = value => value.replace(/[^ -~]/g, letter => `\\u${hex(letter)}`)

/** A value in sasl.jaas.config. A dollar sign could begin a variable of a config provider. */
const jaas = value => `"${value.replace(/["\\]/g, '\\$&').replace(/[\x00-\x1f$]/g, letter => `\\${letter.charCodeAt(0).toString(8).padStart(3, '0')}`)}"` // eslint-disable-line no-control-regex

const property = ([name, value]) => `${name}=${ascii(value.replaceAll('\\', '\\\\'))}`

/** Leaves out what is false. */
const lines = (...all) => all.flat().filter(line => typeof line === 'string').join('\n')

const run = (...all) => ({ code: lines(...all) })
const file = (name, ...all) => ({ file: name, code: lines(...all) })
const install = (...all) => ({ ...run(...all), isInstall: true })

/** A name that begins with a dash is no option. */
const operand = name => name.startsWith('-') ? `-- ${name}` : name

/** The settings of Kafka's Java clients, which read the password from the environment. */
function clientProperties({ servers, protocol, isEncrypted, mechanism, user }) {
  const module = mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule'
  const settings = file('hello.properties', Object.entries({
    'bootstrap.servers': servers.join(),
    ...protocol !== 'PLAINTEXT' && { 'security.protocol': protocol },
    ...isEncrypted && { 'ssl.truststore.type': 'PEM', 'ssl.truststore.location': 'ca.pem' },
    ...mechanism && {
      'sasl.mechanism': mechanism,
      'sasl.jaas.config': `org.apache.kafka.common.security.${module} required username=${jaas(user)} password="\${env:JAAS_PASSWORD}";`,
      'config.providers': 'env',
      'config.providers.env.class': 'org.apache.kafka.common.config.provider.EnvVarConfigProvider'
    }
  }).map(property))
  return mechanism ? [settings, run(String.raw`export JAAS_PASSWORD="$(printf %s "$${PASSWORD}" | sed 's/["\\]/\\&/g')"`)] : [settings]
}

/** The settings of librdkafka, but for the address and the password. */
const librdkafka = ({ protocol, isEncrypted, mechanism, user }) => Object.entries({
  ...protocol !== 'PLAINTEXT' && { 'security.protocol': protocol },
  ...isEncrypted && { 'ssl.ca.location': 'ca.pem' },
  ...mechanism && { 'sasl.mechanisms': mechanism, 'sasl.username': user }
})

const librdkafkaNote = ({ mechanism }) => SCRAM.includes(mechanism) && `${mechanism} needs librdkafka 2.6.1 or later.`

function command(to) {
  const { topic, group, replicas } = to
  const isOpen = to.protocol === 'PLAINTEXT'
  const at = isOpen ? `--bootstrap-server ${shell(to.servers.join())}` : '--client-config hello.properties'
  return {
    note: 'The CLI is part of Barnabas. Run this line in the unpacked archive. The Debian package already puts the CLI on the PATH.',
    prepare: [install('export PATH="$PWD/bin:$PATH"'), ...isOpen ? [] : clientProperties(to)],
    create: [run(`barnabas topic create ${at} --partitions 1 --replication-factor ${replicas} ${operand(topic)}`)],
    write: [run(`echo 'Hello from the command line' | barnabas produce ${at} ${operand(topic)}`)],
    read: [run(`barnabas consume ${at} --group=${shell(group)} --max 1 ${operand(topic)}`)]
  }
}

function java(to) {
  const topic = text(to.topic)
  const program = (name, api, body) => [file(`${name}.java`, `import java.util.*;
import org.apache.kafka.clients.${api}.*;${api === 'admin' ? '' : '\nimport org.apache.kafka.common.serialization.*;'}

public class ${name} {
    public static void main(String[] args) throws Exception {
        var settings = new Properties();
        settings.load(new java.io.FileReader("hello.properties"));
${body}
    }
}`), run(`java -cp 'lib/*' ${name}.java`)]
  return {
    note: 'The Apache Kafka Java client, for JDK 17 or later. In a project, depend on org.apache.kafka:kafka-clients.',
    prepare: [install(
      'mvn -q dependency:copy -DoutputDirectory=lib -Dartifact=org.apache.kafka:kafka-clients:4.4.0',
      'mvn -q dependency:copy -DoutputDirectory=lib -Dartifact=org.slf4j:slf4j-api:2.0.20'), ...clientProperties(to)],
    create: program('Create', 'admin', `        try (var admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(${topic}, 1, (short) ${to.replicas}))).all().get();
        }`),
    write: program('Write', 'producer', `        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(${topic}, "Hello from Java")).get();
        }`),
    read: program('Read', 'consumer', `        settings.put("group.id", ${ascii(text(to.group))});
        settings.put("auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(${topic}));
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(java.time.Duration.ofSeconds(1));
            } while (records.isEmpty());
            records.forEach(record -> System.out.println(record.value()));
            consumer.commitSync();
        }`)
  }
}

function python(to) {
  const topic = text(to.topic)
  const program = (name, imports, body) => [file(`${name}.py`, imports, 'from cluster import settings', '', body), run(`python3 ${name}.py`)]
  return {
    note: lines('The confluent-kafka client.', librdkafkaNote(to)),
    prepare: [install('python3 -m venv .venv && . .venv/bin/activate && pip install confluent-kafka'), file('cluster.py',
      to.mechanism && ['import os', ''],
      'settings = {',
      [['bootstrap.servers', to.servers.join()], ...librdkafka(to)].map(([name, value]) => `    ${text(name)}: ${text(value)},`),
      to.mechanism && `    "sasl.password": os.environ["${PASSWORD}"],`,
      '}')],
    create: program('create', 'from confluent_kafka.admin import AdminClient, NewTopic', `admin = AdminClient(settings)
topic = NewTopic(${topic}, num_partitions=1, replication_factor=${to.replicas})
admin.create_topics([topic])[topic.topic].result()`),
    write: program('write', 'from confluent_kafka import Producer', `producer = Producer(settings)
producer.produce(${topic}, "Hello from Python", on_delivery=lambda error, record: print(error or "written"))
producer.flush()`),
    read: program('read', 'from confluent_kafka import Consumer', `consumer = Consumer({**settings, "group.id": ${text(to.group)}, "auto.offset.reset": "earliest"})
consumer.subscribe([${topic}])
record = None
while record is None:
    record = consumer.poll(1)
print(record.error() or record.value().decode())
consumer.close()  # commits the offset`)
  }
}

function javascript(to) {
  const topic = text(to.topic)
  const program = (name, body) => [file(`${name}.mjs`, 'import { kafka } from "./cluster.mjs"', '', body), run(`node ${name}.mjs`)]
  return {
    note: 'KafkaJS, for Node.js.',
    prepare: [install('npm install kafkajs'), file('cluster.mjs',
      to.isEncrypted && 'import { readFileSync } from "node:fs"',
      'import { Kafka } from "kafkajs"',
      '',
      'export const kafka = new Kafka({',
      `  brokers: [${to.servers.map(text).join(', ')}],`,
      to.isEncrypted && '  ssl: { ca: [readFileSync("ca.pem")] },',
      to.mechanism && `  sasl: { mechanism: ${text(to.mechanism.toLowerCase())}, username: ${text(to.user)}, password: process.env.${PASSWORD} },`,
      '})')],
    create: program('create', `const admin = kafka.admin()
await admin.connect()
await admin.createTopics({ topics: [{ topic: ${topic}, numPartitions: 1, replicationFactor: ${to.replicas} }] })
await admin.disconnect()`),
    write: program('write', `const producer = kafka.producer()
await producer.connect()
await producer.send({ topic: ${topic}, messages: [{ value: "Hello from JavaScript" }] })
await producer.disconnect()`),
    read: program('read', `const consumer = kafka.consumer({ groupId: ${text(to.group)}, maxWaitTimeInMs: 500 })
await consumer.connect()
await consumer.subscribe({ topic: ${topic}, fromBeginning: true })
consumer.on(consumer.events.COMMIT_OFFSETS, () => consumer.disconnect())
await consumer.run({ eachMessage: async ({ message }) => console.log(String(message.value)) })`)
  }
}

const SARAMA = 'github.com/IBM/sarama'
const GO_SCRAM = 'github.com/xdg-go/scram'

const goFile = (name, imports, ...body) =>
  file(`${name}.go`, 'package main', '', 'import (', imports.filter(path => path).sort().map(path => `\t"${path}"`), ')', '', ...body)

function goCluster({ servers, isEncrypted, mechanism, user }) {
  const isScram = SCRAM.includes(mechanism)
  return goFile('cluster', [SARAMA, 'log', 'time', isEncrypted && 'crypto/tls', isEncrypted && 'crypto/x509', (isEncrypted || mechanism) && 'os', isScram && GO_SCRAM],
    `func connect() sarama.Client {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.Retention = 7 * 24 * time.Hour // without it, old versions of Sarama cannot commit`,
    isEncrypted && `	authority, err := os.ReadFile("ca.pem")
	check(err)
	config.Net.TLS.Enable = true
	config.Net.TLS.Config = &tls.Config{RootCAs: x509.NewCertPool()}
	config.Net.TLS.Config.RootCAs.AppendCertsFromPEM(authority)`,
    mechanism && `	config.Net.SASL.Enable = true
	config.Net.SASL.Mechanism = ${text(mechanism)}
	config.Net.SASL.User = ${text(user)}
	config.Net.SASL.Password = os.Getenv("${PASSWORD}")`,
    isScram && '	config.Net.SASL.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &login{} }',
    `	client, err := sarama.NewClient(brokers, config)
	check(err)
	return client
}

var brokers = []string{${servers.map(text).join(', ')}}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}`,
    isScram && `
type login struct{ *scram.ClientConversation }

func (l *login) Begin(user, password, authzID string) error {
	client, err := scram.SHA${mechanism.slice(-3)}.NewClient(user, password, authzID)
	if err == nil {
		l.ClientConversation = client.NewConversation()
	}
	return err
}`)
}

function go(to) {
  const topic = text(to.topic)
  const program = (name, imports, body) => [goFile(name, [SARAMA, ...imports], body), run(`go run ${name}.go cluster.go`)]
  return {
    note: 'The Sarama client.',
    prepare: [install(`go mod init hello && go get ${SARAMA}${SCRAM.includes(to.mechanism) ? ` ${GO_SCRAM}` : ''}`), goCluster(to)],
    create: program('create', [], `func main() {
	admin, err := sarama.NewClusterAdmin(brokers, connect().Config())
	check(err)
	check(admin.CreateTopic(${topic}, &sarama.TopicDetail{NumPartitions: 1, ReplicationFactor: ${to.replicas}}, false))
}`),
    write: program('write', [], `func main() {
	producer, err := sarama.NewSyncProducerFromClient(connect())
	check(err)
	_, _, err = producer.SendMessage(&sarama.ProducerMessage{Topic: ${topic}, Value: sarama.StringEncoder("Hello from Go")})
	check(err)
}`),
    read: program('read', ['context', 'fmt'], `type reader struct{}

func (reader) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (reader) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (reader) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	if record, ok := <-claim.Messages(); ok {
		fmt.Println(string(record.Value))
		session.MarkMessage(record, "")
	}
	return nil
}

func main() {
	group, err := sarama.NewConsumerGroupFromClient(${text(to.group)}, connect())
	check(err)
	check(group.Consume(context.Background(), []string{${topic}}, reader{}))
	check(group.Close())
}`)
  }
}

function kcat(to) {
  const settings = [...librdkafka(to).map(([name, value]) => shell(`${name}=${value}`)), ...to.mechanism ? [`sasl.password="$${PASSWORD}"`] : []]
  const start = `kcat -b ${shell(to.servers.join())} ${settings.map(one => `-X ${one} `).join('')}${settings.length ? '\\\n  ' : ''}`
  return {
    note: lines('On macOS: brew install kcat.', librdkafkaNote(to)),
    prepare: [install('sudo apt-get install kcat')],
    createNote: 'kcat has no command to create a topic. Requesting its metadata creates it, unless auto.create.topics.enable is false.',
    create: [run(`${start}-L -t ${to.topic}`)],
    write: [run(`echo 'Hello from kcat' | ${start}-P -t ${to.topic}`)],
    read: [run(`${start}-G ${shell(to.group)} -X auto.offset.reset=earliest -c 1 ${operand(to.topic)}`)]
  }
}

const LANGUAGES = new Map([
  ['barnabas', [command, SCRAM_FIRST]], ['Java', [java, SCRAM_FIRST]], ['Python', [python, PLAIN_FIRST]],
  ['JavaScript', [javascript, SCRAM_FIRST]], ['Go', [go, PLAIN_FIRST]], ['kcat', [kcat, PLAIN_FIRST]]])

export const languages = [...LANGUAGES.keys()]

/** The blocks of all steps, and the SASL mechanism that they use, if any. */
export function codeIn(language, { listener: { protocol, mechanisms }, user, ...rest }) {
  const [write, preferred] = LANGUAGES.get(language)
  // Kafka's SCRAM takes only ASCII names.
  const mechanism = (/^[ -~]*$/.test(user) ? preferred : PLAIN_FIRST).find(one => mechanisms.includes(one))
  const code = write({ ...rest, protocol, isEncrypted: protocol.endsWith('SSL'), mechanism, user })
  const asked = { ...run(`printf 'Password: '; IFS= read -rs ${PASSWORD}; export ${PASSWORD}; echo`), label: `Type the password of ${user}` }
  return { ...code, mechanism, prepare: mechanism ? [code.prepare[0], asked, ...code.prepare.slice(1)] : code.prepare }
}
