"""Measures mode latest for two sizes of tables, mode append against an earlier release, and the time from PostgreSQL to a row."""
import hashlib
import json
import os
import random
import shutil
import signal
import statistics
import struct
import subprocess
import time
from collections import defaultdict
from contextlib import contextmanager, nullcontext
from pathlib import Path

from confluent_kafka import Producer

from cluster import CLIENT, TIMEOUT, WORK, alter, barnabas, connected_to, converters, count, create, load, same, until
from postgres import JSON, capture, database_and_worker, sql
from values import record, register, varint

PERCENT = int(os.environ.get("PERCENT", "100"))
PARTITIONS = 3
ROUNDS = 16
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


@contextmanager
def earlier_cluster():
    """Yields a function that makes the other functions use that cluster."""
    def earlier(*arguments):
        return subprocess.run([os.environ["EARLIER"], *map(str, arguments)], check=True, capture_output=True)

    port = int(os.environ["SPARE_PORT"]) + 10
    earlier("quorum", "bootstrap", "--local", 1, "--dir", WORK / "earlier", "--port", port)
    try:
        with connected_to(f"127.0.0.1:{port}", f"http://127.0.0.1:{port - 2}"):
            earlier("config", "set", "nodes", f"storage.url={WORK}/stores/log", f"table.url={WORK}/stores/tables", "storage.backup.interval.ms=1000")
        yield lambda: connected_to(f"127.0.0.1:{port}", f"http://127.0.0.1:{port - 2}")
    finally:
        earlier("quorum", "stop", "--dir", WORK / "earlier")


def append():
    """Both releases convert the same backlog at the same time, because the speed of a host varies. The first time warms them up."""
    rows, seconds = 10_000 * PERCENT, defaultdict(float)
    barnabas("config", "set", "nodes", "storage.backup.interval.ms=1000")
    with earlier_cluster() as earlier:
        sides = {"present": nullcontext, "earlier": earlier}
        for side, connected in sides.items():
            with connected():
                create(f"idle-{side}")
                for kind in "keyless", "keyed":
                    fill(f"{kind}-{side}", rows, kind == "keyed")
        pids = {"present": converters(1)[0],
                "earlier": int(subprocess.check_output(["pgrep", "-P", (WORK / "earlier/node-1/node.pid").read_text().strip()]))}
        for number, kind in enumerate(["keyed", "keyless", "keyed", "keyless", "keyed", "keyless"]):
            before = {side: cpu_seconds(pid) for side, pid in pids.items()}
            set_mode(sides, kind, "append")
            waiting = set(sides)

            def have_all_rows():
                for side in [side for side in waiting if offsets_in(f"{kind}-{side}") == rows]:
                    seconds[kind, side] += (cpu_seconds(pids[side]) - before[side]) * (number >= 2)
                    waiting.remove(side)
                return not waiting

            until("the rows", have_all_rows, pause=0.02)
            for side, pid in pids.items():
                seconds[f"{kind} and merges", side] += (await_rest(pid, 1) - before[side]) * (number >= 2)
            set_mode(sides, kind, "off")
            for directory in WORK.glob(f"stores/tables/*/{kind}-*"):
                shutil.rmtree(directory)
    stop("idle-present")
    remember(**{f"{kind} {side}": 2 * rows / used for (kind, side), used in seconds.items()})


def set_mode(sides, kind, mode):
    for side, connected in sides.items():
        with connected():
            alter(f"{kind}-{side}", "table.mode", mode)


def offsets_in(topic):
    """Reads the table's files directly, because a request would take too long."""
    hint = next(WORK.glob(f"stores/tables/*/{topic}/1/metadata/version-hint.text"), None)
    if not hint:
        return 0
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
    stop(topic)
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
    for name, kind in ("Without keys", "keyless"), ("With keys", "keyed"), ("With keys, and the sorting that follows", "keyed and merges"):
        row(name, all_figures[f"{kind} present"], all_figures[f"{kind} earlier"], ",.0f")
    print(f"\nFrom a commit in PostgreSQL to the row, at worst: {all_figures['postgres']:.0f} s")
