"""Writes records with librdkafka, remembers the acknowledged ones in a file, and compares a cluster with that file.

    records.py write FILE STAGE
    records.py check FILE
    records.py is-compacted FILE

The client's settings are in CLIENT_SETTINGS, as JSON.
"""
import json
import os
import sys
import time
from pathlib import Path

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition

SETTINGS = json.loads(os.environ["CLIENT_SETTINGS"])
PARTITIONS = 3


def row(message):
    value = message.value()
    return [message.partition(), message.offset(), message.timestamp()[1], message.key().decode(), value and value.decode()]


def send(producer, topic, records):
    rows, failures = [], []
    for key, value in records:
        producer.produce(topic, value, key, on_delivery=lambda error, message: failures.append(error) if error else rows.append(row(message)))
    assert producer.flush(120) == 0 and not failures, f"{topic}: {failures[:3]}"
    return rows


def write(file, stage):
    expected = json.loads(file.read_text()) if file.exists() else {"orders": [], "accounts": [], "payments": []}
    producer = Producer({**SETTINGS, "enable.idempotence": True, "batch.size": 50_000})
    expected["orders"] += send(producer, "orders", ((f"customer-{n % 50}", json.dumps({"stage": stage, "id": n, "note": "é" * 500}))
                                                    for n in range(1500)))
    # Each stage writes only some of the keys, so that values and tombstones of the first release last to the end.
    first = len(expected["accounts"]) // 100
    expected["accounts"] += send(producer, "accounts", ((f"account-{first + n % 60}", None if n % 7 == 0 else f"{stage} {n} " * 100)
                                                        for n in range(3000)))
    producer = Producer({**SETTINGS, "transactional.id": "payments"})
    producer.init_transactions(120)
    for number in range(6):
        producer.begin_transaction()
        rows = send(producer, "payments", ((f"payment-{n}", f"{stage} {number}") for n in range(20)))
        if number % 3 == 1:
            producer.abort_transaction(120)
        else:
            producer.commit_transaction(120)
            expected["payments"] += rows
    file.write_text(json.dumps(expected))


def read(topic):
    consumer = Consumer({**SETTINGS, "group.id": "checker", "enable.auto.commit": False, "enable.partition.eof": True,
                         "isolation.level": "read_committed"})
    consumer.assign([TopicPartition(topic, partition, -2) for partition in range(PARTITIONS)])
    rows, ended, deadline = [], set(), time.monotonic() + 120
    while len(ended) < PARTITIONS:
        assert time.monotonic() < deadline, f"{topic}: only the partitions {ended} were read to their end"
        message = consumer.poll(1)
        if message is None:
            continue
        if not message.error():
            rows.append(row(message))
        elif message.error().code() == KafkaError._PARTITION_EOF:
            ended.add(message.partition())
        else:
            raise KafkaException(message.error())
    consumer.close()
    return rows


def latest(rows):
    """The rows that no compaction may remove: the last one of each key, unless it is a tombstone."""
    return [each for each in {each[3]: each for each in sorted(rows)}.values() if each[4] is not None]


def check(file):
    expected = json.loads(file.read_text())
    for topic in expected:
        keep = latest if topic == "accounts" else list
        wanted, found = sorted(keep(expected[topic])), sorted(keep(read(topic)))
        differences = [(a[:4], b[:4]) for a, b in zip(wanted, found) if a != b]
        assert wanted and wanted == found, f"{topic}: expected {len(wanted)} records, found {len(found)}; first differences: {differences[:3]}"
        print(f"   {topic}: {len(found)} records with their offsets and timestamps")


def is_compacted(file):
    """Whether the tombstones of the first stage are gone, with the values before them."""
    first_stage = {(each[0], each[1]) for each in json.loads(file.read_text())["accounts"][:3000] if each[4] is None}
    return not first_stage & {(each[0], each[1]) for each in read("accounts")}


if __name__ == "__main__":
    if sys.argv[1] == "write":
        write(Path(sys.argv[2]), sys.argv[3])
    elif sys.argv[1] == "is-compacted":
        sys.exit(0 if is_compacted(Path(sys.argv[2])) else 1)
    else:
        check(Path(sys.argv[2]))
