"""Two members of a group share orders while more come; then the administrator's calls. Every record is accounted for."""

import os
import threading
import time

import kafka
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import ConfigResource, ConfigResourceType, NewPartitions, NewTopic

SERVERS = os.environ["SERVERS"].split(",")
TOPIC = "python-kafka"
ORDERS = 2000
BEGUN = int(time.time() * 1000)


def send(producer, numbers):
    sent = [
        producer.send(TOPIC, key=b"k%d" % i, value=b"v%d" % i, headers=[("source", b"python")], timestamp_ms=BEGUN + i)
        for i in numbers
    ]
    producer.flush()
    return {(future.get().partition, future.get().offset): i for future, i in zip(sent, numbers)}


class Member(threading.Thread):
    """Enters what it gets by its place. A thread of its own, as a consumer that joins waits for the other members."""

    def __init__(self):
        super().__init__(daemon=True)
        self.consumer = KafkaConsumer(
            TOPIC, bootstrap_servers=SERVERS, group_id=TOPIC, auto_offset_reset="earliest", heartbeat_interval_ms=500
        )
        self.partitions = 0
        self.ended = False
        self.start()

    def run(self):
        while not self.ended:
            for records in self.consumer.poll(timeout_ms=100).values():
                for record in records:
                    seen[record.partition, record.offset] = record
            self.partitions = len(self.consumer.assignment())
        self.consumer.close()

    def end(self):
        self.ended = True
        self.join()


def until(what, condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, f"{what}: not within a minute"
        time.sleep(0.1)


def retention():
    [answer] = admin.describe_configs([ConfigResource(ConfigResourceType.TOPIC, TOPIC)])
    return {name: value for name, value, *_ in answer.resources[0][4]}["retention.ms"]


admin = KafkaAdminClient(bootstrap_servers=SERVERS)
admin.create_topics([NewTopic(TOPIC, num_partitions=4, replication_factor=3)])
producer = KafkaProducer(bootstrap_servers=SERVERS, acks="all", compression_type="gzip")

seen = {}
sent = send(producer, range(ORDERS // 2))
first = Member()
until("the first half", lambda: len(seen) == len(sent))
second = Member()
until("the rebalance", lambda: first.partitions == second.partitions == 2)
sent.update(send(producer, range(ORDERS // 2, ORDERS)))
until("the second half", lambda: len(seen) == ORDERS)
for place, i in sent.items():
    record = seen[place]
    found = (record.key, record.value, record.headers, record.timestamp)
    assert found == (b"k%d" % i, b"v%d" % i, [("source", b"python")], BEGUN + i), f"order {i} came back as {found}"

[group] = admin.describe_consumer_groups([TOPIC])
assert group.state == "Stable" and len(group.members) == 2, group
first.end()
second.end()

reader = KafkaConsumer(bootstrap_servers=SERVERS)
partitions = [TopicPartition(TOPIC, i) for i in range(4)]
ends = reader.end_offsets(partitions)
assert sum(ends.values()) == ORDERS
committed = admin.list_consumer_group_offsets(TOPIC)
assert {partition: at.offset for partition, at in committed.items()} == ends, committed
for partition, at in reader.offsets_for_times({partition: BEGUN + ORDERS // 2 for partition in partitions}).items():
    assert sent[partition.partition, at.offset] >= ORDERS // 2 > sent[partition.partition, at.offset - 1], at
reader.close()

# What the administrator changes reaches each node a moment later, as with Kafka.
admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, TOPIC, {"retention.ms": "7200000"})])
until("the new setting", lambda: retention() == "7200000")
admin.create_partitions({TOPIC: NewPartitions(6)})
until("the new partitions", lambda: len(admin.describe_topics([TOPIC])[0]["partitions"]) == 6)
assert (TOPIC, "consumer") in admin.list_consumer_groups()
admin.delete_consumer_groups([TOPIC])
assert (TOPIC, "consumer") not in admin.list_consumer_groups()
admin.delete_topics([TOPIC])
until("the end of the topic", lambda: TOPIC not in admin.list_topics())
admin.close()
producer.close()
print(f"kafka-python|{kafka.__version__}|produce, a group that rebalances, and admin requests")
