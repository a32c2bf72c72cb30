"""Two members of a group share orders while more come; then transactions and the administrator's calls.

Every record is accounted for.
"""

import os
import time

import confluent_kafka
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic

SERVERS = {"bootstrap.servers": os.environ["SERVERS"]}
ORDERS = 2000
BEGUN = int(time.time() * 1000)
VERSION, NUMBER = confluent_kafka.libversion()
# The new protocol of groups (KIP-848) is there since librdkafka 2.10.
PROTOCOLS = ["classic", "consumer"] if NUMBER >= 0x020A0000 else ["classic"]

admin = AdminClient(SERVERS)


def done(futures):
    return [future.result(60) for future in futures.values()]


def send(producer, topic, numbers):
    """Returns the number of each order by its place."""
    sent = {}

    def delivered(error, message):
        assert error is None, error
        sent[message.partition(), message.offset()] = int(message.value())

    for i in numbers:
        about = {"timestamp": BEGUN + i, "headers": {"source": b"python"}}
        producer.produce(topic, b"%d" % i, b"k%d" % i, on_delivery=delivered, **about)
    assert producer.flush(60) == 0
    return sent


def member(topic, group, **config):
    config = {name.replace("_", "."): value for name, value in config.items()}
    consumer = Consumer({**SERVERS, "group.id": group, "auto.offset.reset": "earliest", **config})
    consumer.subscribe([topic])
    return consumer


def until(what, condition, meanwhile=lambda: time.sleep(0.1)):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, f"{what}: not within a minute"
        meanwhile()


def poll_until(what, members, seen, condition):
    """Enters what the members get by its place."""

    def poll():
        for consumer in members:
            for message in consumer.consume(500, timeout=0.1):
                assert message.error() is None, message.error()
                seen[message.partition(), message.offset()] = message

    until(what, condition, poll)


def groups(protocol):
    topic = f"confluent-python-{protocol}"
    done(admin.create_topics([NewTopic(topic, num_partitions=4, replication_factor=3)]))
    producer = Producer({**SERVERS, "enable.idempotence": True, "compression.type": "lz4"})
    config = {} if protocol == "classic" else {"group_protocol": protocol}

    seen = {}
    sent = send(producer, topic, range(ORDERS // 2))
    first = member(topic, topic, **config)
    poll_until("the first half", [first], seen, lambda: len(seen) == len(sent))
    second = member(topic, topic, **config)
    members = [first, second]
    poll_until("the rebalance", members, seen, lambda: [len(one.assignment()) for one in members] == [2, 2])
    sent.update(send(producer, topic, range(ORDERS // 2, ORDERS)))
    poll_until("the second half", members, seen, lambda: len(seen) == ORDERS)
    for place, i in sent.items():
        found = (seen[place].key(), int(seen[place].value()), seen[place].headers(), seen[place].timestamp()[1])
        assert found == (b"k%d" % i, i, [("source", b"python")], BEGUN + i), f"order {i} came back as {found}"
    for consumer in members:
        consumer.close()

    reader = Consumer({**SERVERS, "group.id": topic})
    partitions = [TopicPartition(topic, i) for i in range(4)]
    ends = [reader.get_watermark_offsets(partition)[1] for partition in partitions]
    assert sum(ends) == ORDERS
    assert [partition.offset for partition in reader.committed(partitions, 60)] == ends
    half = [TopicPartition(topic, i, BEGUN + ORDERS // 2) for i in range(4)]
    for at in reader.offsets_for_times(half, 60):
        assert sent[at.partition, at.offset] >= ORDERS // 2 > sent[at.partition, at.offset - 1], at
    reader.close()


def transactions():
    topic = "confluent-python-payments"
    done(admin.create_topics([NewTopic(topic, num_partitions=1, replication_factor=3)]))
    source = member("confluent-python-classic", topic)
    poll_until("a member of the group", [source], {}, source.assignment)
    producer = Producer({**SERVERS, "transactional.id": topic})
    producer.init_transactions(60)
    for i in range(20):
        producer.begin_transaction()
        send(producer, topic, [i, i])
        position = [TopicPartition("confluent-python-classic", 0, i)]
        producer.send_offsets_to_transaction(position, source.consumer_group_metadata(), 60)
        if i % 2:
            producer.abort_transaction(60)
        else:
            producer.commit_transaction(60)
    [committed] = source.committed([TopicPartition("confluent-python-classic", 0)], 60)
    assert committed.offset == 18, committed
    source.close()

    for isolation, expected in {"read_committed": range(0, 20, 2), "read_uncommitted": range(20)}.items():
        seen = {}
        reader = member(topic, f"confluent-python-{isolation}", isolation_level=isolation)
        poll_until(isolation, [reader], seen, lambda: len(seen) >= 2 * len(expected))
        assert [int(message.value()) for message in seen.values()] == [i for i in expected for _ in range(2)]
        reader.close()


def administration():
    """What the administrator changes reaches each node a moment later, as with Kafka."""
    topic = "confluent-python-classic"
    resource = ConfigResource("topic", topic)
    done(admin.alter_configs([ConfigResource("topic", topic, {"retention.ms": "7200000"})]))
    until("the new setting", lambda: done(admin.describe_configs([resource]))[0]["retention.ms"].value == "7200000")
    [config] = done(admin.describe_configs([ConfigResource("broker", "1")]))
    assert "log.retention.ms" in config
    done(admin.create_partitions([NewPartitions(topic, 6)]))
    # Not by its name: librdkafka would ask for it again after its deletion, which creates it anew.
    until("the new partitions", lambda: len(admin.list_topics(timeout=60).topics[topic].partitions) == 6)
    [group] = admin.list_groups(topic, 60)
    assert group.state == "Empty", group.state
    done(admin.delete_topics([topic], operation_timeout=30))
    until("the end of the topic", lambda: topic not in admin.list_topics(timeout=60).topics)


for protocol in PROTOCOLS:
    groups(protocol)
transactions()
administration()
protocols = "both protocols" if len(PROTOCOLS) == 2 else "the classic protocol"
print(
    f"confluent-kafka-python|{confluent_kafka.version()[0]} (librdkafka {VERSION})|produce, a group that rebalances with "
    f"{protocols}, transactions, and admin requests"
)
