"""The cluster that `run` has started: its commands, topics, processes and tables."""
import functools
import json
import os
import re
import signal
import subprocess
import time
from contextlib import contextmanager, suppress
from pathlib import Path

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic
from pyiceberg.catalog import load_catalog
from pyiceberg.exceptions import NoSuchTableError, ServiceUnavailableError

WORK = Path(os.environ["WORK"])
CATALOG = os.environ["CONSOLE"].rstrip("/") + "/iceberg"
TIMEOUT = 240
CLIENT = {"bootstrap.servers": os.environ["BARNABAS_BOOTSTRAP"], "log_level": 2}
LOGIN = None
if CATALOG.startswith("https:"):
    LOGIN = ("admin", re.search(r'password="(.*?)"', (WORK / "cluster/client.properties").read_text())[1])
    CLIENT |= {"security.protocol": "SASL_SSL", "sasl.mechanisms": "SCRAM-SHA-512", "sasl.username": LOGIN[0], "sasl.password": LOGIN[1],
               "ssl.ca.location": os.environ["REQUESTS_CA_BUNDLE"]}


def same(actual, expected, what):
    if isinstance(actual, list) and isinstance(expected, list) and actual != expected:
        at = next((i for i, (a, b) in enumerate(zip(actual, expected)) if a != b), min(len(actual), len(expected)))
        what = f"{what}: {len(actual)} items, expected {len(expected)}; item {at}"
        actual, expected = actual[at:at + 1], expected[at:at + 1]
    assert actual == expected, f"{what}\n     is {actual!r:.2000}\nand not {expected!r:.2000}"


def until(what, condition, pause=0.4):
    """Returns the first true result of the condition."""
    deadline = time.monotonic() + TIMEOUT
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting for {what}\n{barnabas('table', 'list', '--output', 'json', status=None):.4000}")
        time.sleep(pause)
    return result


def barnabas(*arguments, status=0, stdin=""):
    """Returns the standard output of a command that must succeed, and both outputs of any other."""
    done = subprocess.run([os.environ["BARNABAS"], *map(str, arguments)], input=stdin, capture_output=True, text=True, timeout=2 * TIMEOUT)
    assert status in (None, done.returncode), f"barnabas {arguments} ended with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout if status == 0 else done.stdout + done.stderr


def describe(table):
    return json.loads(barnabas("table", "describe", table, "--output", "json"))


def verify(table, rows):
    result = json.loads(barnabas("table", "verify", table, "--output", "json"))
    same((result["comparedRows"], result["differences"]), (rows, []), f"table verify {table}")


@functools.cache
def admin():
    return AdminClient(CLIENT)


def create(topic, partitions=1, leader=1, settings=None):
    """Creates a topic with a table. Topics with the same leader share a converter."""
    nodes = sorted(admin().list_topics(timeout=TIMEOUT).brokers, key=lambda node: node != leader)
    config = {"remote.storage.enable": "true", "table.mode": "append", "retention.ms": "-1"} | (settings or {})
    new = NewTopic(topic, partitions, replica_assignment=[nodes] * partitions, config=config)
    admin().create_topics([new], request_timeout=TIMEOUT, operation_timeout=TIMEOUT)[topic].result()


def alter(topic, key, value):
    resource = ConfigResource("topic", topic, incremental_configs=[ConfigEntry(key, value, incremental_operation=AlterConfigOpType.SET)])
    admin().incremental_alter_configs([resource], request_timeout=TIMEOUT)[resource].result()


def produce(topic, records):
    """Writes values, or dictionaries with the arguments of Producer.produce, to partition 0."""
    errors = []
    producer = Producer(CLIENT | {"enable.idempotence": True, "message.max.bytes": 16 << 20, "compression.type": "zstd"})
    for record in records:
        arguments = record if isinstance(record, dict) else {"value": record}
        producer.produce(topic, partition=0, on_delivery=lambda error, _: error and errors.append(error), **arguments)
    assert producer.flush(TIMEOUT) == 0 and not errors, f"records were not written to {topic}: {errors}\n{barnabas('status', status=None)}"


def numbers(topic, values):
    produce(topic, [json.dumps({"n": n}) for n in values])


def node_pid(node):
    return int((WORK / f"cluster/node-{node}/node.pid").read_text())


def converters(node):
    found = subprocess.run(["pgrep", "-P", str(node_pid(node)), "-f", "io.barnabas.tables.Converter"], capture_output=True, text=True)
    return [int(pid) for pid in found.stdout.split()]


def kill_converters():
    for node in WORK.glob("cluster/node-*"):
        for pid in converters(int(node.name.removeprefix("node-"))):
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)


def kill_and_restart(node, meanwhile=lambda: None):
    os.kill(node_pid(node), signal.SIGKILL)
    meanwhile()
    barnabas("quorum", "bootstrap", "--local", 3, "--dir", WORK / "cluster")


@functools.cache
def catalog(login=LOGIN):
    auth = {"auth": {"type": "basic", "basic": {"username": login[0], "password": login[1]}}} if login else {}
    return load_catalog("barnabas", uri=CATALOG, **auth, **json.loads(os.environ.get("READER_PROPERTIES", "{}")))


@contextmanager
def connected_to(servers, console):
    """Makes the functions of this module use another cluster."""
    def connect(*addresses):
        global CATALOG
        os.environ["BARNABAS_BOOTSTRAP"], CATALOG, os.environ["REGISTRY"] = addresses
        CLIENT["bootstrap.servers"] = addresses[0]
        admin.cache_clear()
        catalog.cache_clear()

    before = CLIENT["bootstrap.servers"], CATALOG, os.environ["REGISTRY"]
    connect(servers, console.rstrip("/") + "/iceberg", console.rstrip("/") + "/schema-registry")
    try:
        yield
    finally:
        connect(*before)


def names(login=LOGIN):
    return sorted(name for _, name in catalog(login).list_tables("topics"))


def load(table):
    return catalog().load_table(("topics", table))


def count(table):
    """Returns the number of rows according to the metadata; 0 without a table."""
    try:
        snapshot = load(table).current_snapshot()
    except (NoSuchTableError, ServiceUnavailableError):
        return 0
    return int(snapshot.summary["total-records"]) - int(snapshot.summary["total-position-deletes"]) if snapshot else 0


def in_order(arrow):
    return sorted(arrow.to_pylist(), key=lambda row: (row["_kafka"]["partition"], row["_kafka"]["offset"]))


def rows(table, at_least=0):
    until(f"{at_least} rows in {table}", lambda: count(table) >= at_least)
    return in_order(load(table).scan().to_arrow())


def expect_numbers(table, values):
    same([row["n"] for row in rows(table, len(values))], list(values), f"the column n of {table}")
