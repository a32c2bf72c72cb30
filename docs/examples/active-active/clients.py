"""clients.py send|expect ROUND PARIS LYON HUB: writes a round of records in both cities, or waits for all rounds up to it."""
import sys
import time
import uuid

from confluent_kafka import Consumer, Producer

CITIES = ("paris", "lyon")
RECORDS = 500
TIMEOUT = 180

# After the last expected record, a copy that goes in circles would arrive within this many seconds.
QUIET = 5


def values(city, number):
    return [f"{city}-{number}-{index}".encode() for index in range(RECORDS)]


def send(city, servers, number):
    producer = Producer({"bootstrap.servers": servers, "transactional.id": "active-active"})
    producer.init_transactions(TIMEOUT)
    for batch, end in ([b"aborted"], producer.abort_transaction), (values(city, number), producer.commit_transaction):
        producer.begin_transaction()
        for value in batch:
            producer.produce("active-active-orders", value)
        producer.flush(TIMEOUT)
        end(TIMEOUT)


def expect(name, servers, last):
    expected = sorted(value for city in CITIES for number in range(last + 1) for value in values(city, number))
    consumer = Consumer({"bootstrap.servers": servers, "group.id": f"active-active-{uuid.uuid4()}", "auto.offset.reset": "earliest",
                         "isolation.level": "read_committed", "topic.metadata.refresh.interval.ms": 1000})
    consumer.subscribe([r"^(paris\.|lyon\.)?active-active-orders$"])
    received = []
    deadline = time.monotonic() + TIMEOUT
    while time.monotonic() < deadline:
        message = consumer.poll(0.5)
        if message and not message.error():
            received.append(message.value())
            if len(received) == len(expected):
                deadline = time.monotonic() + QUIET
    consumer.close()
    assert sorted(received) == expected, f"{name} has {len(received)} records instead of {len(expected)}, or other ones"


action, round_number, *addresses = sys.argv[1:]
if action == "send":
    for cluster in zip(CITIES, addresses):
        send(*cluster, int(round_number))
else:
    for cluster in zip((*CITIES, "hub"), addresses):
        expect(*cluster, int(round_number))
