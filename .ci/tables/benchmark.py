"""Measures mode latest for two sizes of tables, mode append against an earlier release, and the time from PostgreSQL to a row."""
import hashlib
import json
import os
import random
import signal
import statistics
import struct
import time
from pathlib import Path

from confluent_kafka import Producer

from cluster import CLIENT, TIMEOUT, WORK, alter, barnabas, converters, count, create, load, same, until
from postgres import JSON, capture, database_and_worker, sql
from values import record, register, varint

PERCENT = int(os.environ.get("PERCENT", "100"))
PARTITIONS = 3
ROUNDS = 24
RESULTS = WORK / "results.json"
SCHEMA = record("Order", id="long", customer="string", email="string", country="string", status="string", quantity="int", price="double",
                created="long")


def remember(**figures):
    print(figures, flush=True)
    RESULTS.write_text(json.dumps((json.loads(RESULTS.read_text()) if RESULTS.exists() else {}) | figures))


def send(topic, numbers, has_keys=True):
    """The keys are in no order, so that each round changes all parts of a table."""
    def text(value):
        return varint(2 * len(value)) + value

    prefix = register("orders", "AVRO", SCHEMA)
    middles = [text(b"customer-%d" % n) + text(b"customer-%d@example.com" % n) + text(random.choice([b"DE", b"FR", b"US", b"JP"]))
               + text(random.choice([b"created", b"shipped"])) + varint(2 * (n % 10)) + struct.pack("<d", n / 100) + varint(2 * (1_800_000_000_000 + n))
               for n in range(50_000 if len(numbers) > 1_000 else 100)]
    producer = Producer(CLIENT | {"linger.ms": 100, "enable.idempotence": True, "queue.buffering.max.messages": 1_000_000})
    for sent, n in enumerate(numbers):
        key = hashlib.md5(b"%d" % n).hexdigest()[:20] if has_keys else None
        producer.produce(topic, prefix + varint(2 * n) + random.choice(middles), key)
        if sent % 200_000 == 0:
            producer.flush(TIMEOUT)
    assert producer.flush(TIMEOUT) == 0


def fill(topic, rows, has_keys=True):
    create(topic, PARTITIONS, settings={"table.mode": "off"})
    send(topic, range(rows), has_keys)
    until("the uploads", lambda: time.time() - max(file.stat().st_mtime for file in WORK.glob(f"stores/log/*/topics/{topic}/*/*/manifest")) > 2)


def cpu_seconds(pid):
    """Leaves out the compilers, which a process that runs for days does not need."""
    def ticks(stat):
        return sum(map(int, stat.read_text().rsplit(")", 1)[1].split()[11:13]))

    def is_compiler(task):
        try:
            return "Compiler" in (task / "comm").read_text()
        except OSError:
            return False

    process = Path(f"/proc/{pid}")
    return (ticks(process / "stat") - sum(ticks(task / "stat") for task in (process / "task").iterdir() if is_compiler(task))) / os.sysconf("SC_CLK_TCK")


def peak_mb(pid):
    return next(int(line.split()[1]) for line in Path(f"/proc/{pid}/status").read_text().splitlines() if line.startswith("VmHWM")) * 1024 / 1e6


def start(topic, mode):
    alter(topic, "table.mode", mode)
    return until("a converter", lambda: converters(1))[0]


def stop(topic):
    alter(topic, "table.mode", "off")
    until("the end of the converter", lambda: not converters(1))


def await_rest(pid, seconds):
    """Waits until the converter has used less than a tenth of a processor for some time."""
    before = -1
    while (now := cpu_seconds(pid)) - before > seconds / 10:
        before = now
        time.sleep(seconds)
    return now


def await_rows(topic, rows):
    while (before := count(topic)) < rows:
        until(f"more rows in {topic}", lambda: count(topic) > before, pause=0.2)
    same(count(topic), rows, f"the rows of {topic}")


def append():
    """The cluster is that of RELEASE. The first backlog warms the converter up."""
    rows = 15_000 * PERCENT
    for topic in "warm", "keyless", "keyed":
        fill(topic, rows, topic != "keyless")
    pid = start("warm", "append")
    await_rows("warm", rows)
    for topic in "keyless", "keyed":
        before = await_rest(pid, 2)
        alter(topic, "table.mode", "append")
        await_rows(topic, rows)
        converted = cpu_seconds(pid)
        remember(**{f"{topic} {os.environ['RELEASE']}": [rows / (converted - before), rows / (await_rest(pid, 2) - before)]})


def offsets_in(topic):
    """Reads the table's files directly, because a request would take too long."""
    hint = next(WORK.glob(f"stores/tables/*/{topic}/1/metadata/version-hint.text"))
    state = json.loads(json.loads(hint.with_name(hint.read_text() + ".metadata.json").read_text())["properties"]["barnabas.state"])
    return sum(position["nextOffset"] for position in state["positions"].values())


def latest():
    for name, rows in ("small", 10_000 * PERCENT), ("large", 100_000 * PERCENT):
        fill(name, rows)
        pid = start(name, "latest")
        await_rows(name, rows)
        converted = cpu_seconds(pid)
        loaded = {"load": converted, "load merges": await_rest(pid, 3) - converted, "load MB": peak_mb(pid)}
        stop(name)
        pid = start(name, "latest")
        rounds, merges = [], []
        for number in range(2 * ROUNDS):
            before = await_rest(pid, 0.3)
            if number:
                merges.append(before - converted)
            # The three partitions' uploads must be in one round.
            os.kill(pid, signal.SIGSTOP)
            send(name, random.sample(range(rows), 1_000))
            time.sleep(1.3)
            os.kill(pid, signal.SIGCONT)
            until("the round", lambda: offsets_in(name) == rows + 1_000 * (number + 1), pause=0.01)
            converted = cpu_seconds(pid)
            rounds.append(converted - before)
        same(count(name), rows, f"the rows of {name}")
        remember(**{name: loaded | {"rows": rows, "round": statistics.mean(rounds[ROUNDS:]), "merges": statistics.mean(merges[ROUNDS:]), "MB": peak_mb(pid)}})
        stop(name)


def from_postgres():
    """With the default interval of uploads. A row is committed every second."""
    topic = "shop.public.orders"
    create(topic, PARTITIONS, settings={"table.mode": "latest", "cleanup.policy": "compact"})
    with database_and_worker():
        sql("CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (-1)")
        capture("shop", JSON)
        until("the snapshot", lambda: barnabas("tail", topic, "--from", "beginning", "--no-follow"))
        committed, seconds = [], {}

        def all_are_visible():
            if len(committed) < 0.7 * PERCENT:
                sql(f"INSERT INTO orders VALUES ({len(committed)})")
                committed.append(time.monotonic())
            for n in load(topic).scan().to_arrow()["id"].to_pylist() if count(topic) else []:
                seconds.setdefault(n, time.monotonic() - committed[max(n, 0)])
            return len(seconds) > 0.7 * PERCENT

        until("all rows", all_are_visible, pause=1)
    remember(postgres=max(seconds.values()))


def report():
    all_figures = json.loads(RESULTS.read_text())
    small, large = all_figures["small"], all_figures["large"]

    def row(name, first, second, form):
        print(f"| {name} | {first:{form}} | {second:{form}} | {first / second:.2f} |")

    print(f"\n| Mode latest | {large['rows']:,} rows | {small['rows']:,} rows | Ratio |\n|---|---|---|---|")
    for name, key, form in (("CPU seconds of a round with 1,000 changed keys", "round", ".3f"), ("CPU seconds of merges, per round", "merges", ".3f"),
                            ("Peak RSS during these rounds, in MB", "MB", ".0f"), ("CPU seconds until the table has all rows", "load", ".0f"),
                            ("CPU seconds of the merges after that", "load merges", ".1f"), ("Peak RSS until then, in MB", "load MB", ".0f")):
        row(name, large[key], max(small[key], 0.001), form)
    print("\n| Rows per CPU second in mode append | This release | The earlier one | Ratio |\n|---|---|---|---|")
    for name, topic, column in ("Without keys", "keyless", 0), ("With keys", "keyed", 0), ("With keys, and the sorting that follows", "keyed", 1):
        row(name, all_figures[f"{topic} present"][column], all_figures[f"{topic} earlier"][column], ",.0f")
    print(f"\nFrom a commit in PostgreSQL to the row, at worst: {all_figures['postgres']:.0f} s")
