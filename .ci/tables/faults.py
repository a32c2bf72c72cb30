"""Converters that are absent, killed or frozen, a leader that dies, and an outage of the table store."""
import itertools
import json
import os
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from confluent_kafka import KafkaException, Producer, TopicPartition
from confluent_kafka.admin import OffsetSpec

from cluster import (CLIENT, TIMEOUT, WORK, admin, alter, barnabas, converters, count, create, describe, expect_numbers, load, names, node_pid,
                     numbers, rows, same, until, verify)
from contract import refused

NODES = (1, 2, 3)


def no_converter_without_tables():
    create("tiered", settings={"table.mode": "off"})
    numbers("tiered", range(10))
    until("an upload", lambda: any(path.is_file() for path in (WORK / "stores/log").glob("*/topics/tiered/*/*/*")))
    same(names(), [], "the tables")
    same([converters(node) for node in NODES], [[], [], []], "the converters")
    no_iceberg_in_nodes()


def no_iceberg_in_nodes():
    for node in NODES:
        loaded = [line.split()[1] for line in (WORK / f"classes/{node_pid(node)}").read_text().replace(" ]", "]").splitlines() if "source:" in line]
        assert any(name.startswith("io.barnabas.net.") for name in loaded), f"the classes of node {node} are not logged"
        foreign = ("org.apache.iceberg.", "org.apache.parquet.", "io.barnabas.tables.")
        same([name for name in loaded if name.startswith(foreign)], [], f"the converter's classes in node {node}")


def write_transactions(topic, stop):
    """Aborts every third transaction. Returns the partitions and numbers of the committed records."""
    producer = Producer(CLIENT | {"transactional.id": topic, "transaction.timeout.ms": 600_000})
    producer.init_transactions(TIMEOUT)
    committed = []
    for transaction in itertools.count():
        records = [(n % 3, n) for n in range(transaction * 9, transaction * 9 + 9)]
        producer.begin_transaction()
        for partition, n in records:
            producer.produce(topic, json.dumps({"n": n}), partition=partition)
        producer.flush(TIMEOUT)
        # Some uploads end within a transaction.
        time.sleep(0.2)
        try:
            if transaction % 3 == 1:
                producer.abort_transaction(TIMEOUT)
            else:
                producer.commit_transaction(TIMEOUT)
                committed += records
        except KafkaException as e:
            if not e.args[0].txn_requires_abort():
                raise
            producer.abort_transaction(TIMEOUT)
        if stop.is_set():
            return sorted(committed)


def freeze_in_round(topic):
    """Stops the converter when it has begun a data file. Returns its node and its pid."""
    data = Path(load(topic).location().removeprefix("file://")) / "data"

    def attempt():
        node = admin().list_topics(topic, TIMEOUT).topics[topic].partitions[0].leader
        pids = converters(node) if node > 0 else []
        if not pids:
            return None
        before = set(data.rglob("*"))
        until("a new data file", lambda: set(data.rglob("*")) - before, pause=0.005)
        with suppress(ProcessLookupError):
            os.kill(pids[0], signal.SIGSTOP)
            return node, pids[0]

    return until("a converter to freeze", attempt)


def has_ended(pid):
    with suppress(FileNotFoundError, ProcessLookupError):
        return "State:\tZ" in Path(f"/proc/{pid}/status").read_text()
    return True


def transactions():
    topic = "payments"

    def advances():
        before = count(topic)
        until(f"more rows in {topic}", lambda: writer.done() and writer.result() or count(topic) > before)

    create(topic, partitions=3, leader=2)
    stop = threading.Event()
    writer = ThreadPoolExecutor().submit(write_transactions, topic, stop)
    frozen = None
    try:
        advances()
        os.kill(freeze_in_round(topic)[1], signal.SIGKILL)
        advances()
        until("a merge", lambda: any(snapshot.summary.operation.value == "replace" for snapshot in load(topic).snapshots()))

        # The frozen converter outlives its node, and continues its round after the next leader has swept the table and committed.
        node, frozen = freeze_in_round(topic)
        os.kill(node_pid(node), signal.SIGKILL)
        if node == 1:
            # This node serves the catalog.
            barnabas("quorum", "bootstrap", "--local", 3, "--dir", WORK / "cluster")
        advances()
        advances()
        with suppress(ProcessLookupError):
            os.kill(frozen, signal.SIGCONT)
        until("the end of the converter without a node", lambda: has_ended(frozen))
        frozen = None
        advances()
    finally:
        stop.set()
        if frozen and not has_ended(frozen):
            os.kill(frozen, signal.SIGKILL)
    committed = writer.result()
    verify(topic, len(committed))
    same([(row["_kafka"]["partition"], row["n"]) for row in rows(topic)], committed, f"the rows of {topic}")
    if node != 1:
        barnabas("quorum", "bootstrap", "--local", 3, "--dir", WORK / "cluster")


def outage():
    """The table store is an empty mount point while retention deletes records."""
    store, away = WORK / "stores/tables", WORK / "stores/away"
    partition = TopicPartition("clicks", 0)

    def expire_during_outage(values):
        store.rename(away)
        store.mkdir(exist_ok=True)
        refused("GET", "namespaces/topics/tables", 503, "ServiceUnavailableException")
        numbers("clicks", values)
        until("the upload", lambda: list(manifest.parent.glob(f"*-{values.stop}-*-*.segment")))
        alter("clicks", "retention.ms", "1")
        until("retention", lambda: admin().list_offsets({partition: OffsetSpec.earliest()})[partition].result().offset == values.stop)
        alter("clicks", "retention.ms", "-1")

    def end_outage():
        same(list(store.rglob("*.parquet")), [], "the data files in the mount point")
        store.rename(WORK / f"stores/mount-point-{time.monotonic_ns()}")
        away.rename(store)

    create("clicks", settings={"segment.ms": "1000"})
    numbers("clicks", [0])
    expect_numbers("clicks", [0])
    manifest, = (WORK / "stores/log").glob("*/topics/clicks/*/0/manifest")
    with_one_segment = manifest.stat().st_size
    expire_during_outage(range(1, 20))
    end_outage()
    expect_numbers("clicks", range(20))

    barnabas("config", "set", "nodes", "storage.backup.retention.ms=0", "--yes")
    expire_during_outage(range(20, 30))
    until("the backup to forget the expired segments", lambda: manifest.stat().st_size < with_one_segment)
    numbers("clicks", range(30, 40))
    end_outage()
    expect_numbers("clicks", [*range(20), *range(30, 40)])
    gaps = describe("clicks")["partitions"][0]["gaps"]
    same([(gap["fromOffset"], gap["toOffset"], gap["reason"]) for gap in gaps], [(20, 30, "expired before the conversion")], "the gaps")
