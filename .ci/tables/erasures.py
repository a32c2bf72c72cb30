"""Erasures with real processes that are killed, proved by reading every file of the table store."""
import json
import os
import subprocess
import time

import fastavro
import pyarrow.parquet

from cluster import (TIMEOUT, WORK, alter, barnabas, count, create, kill_and_restart, kill_converters, names, produce, rows, same,
                     until)

STORE = WORK / "stores/tables"


def files_with(key):
    """Returns the files that have the key as they are, or unpacked by their format's own library."""
    def content(file):
        if file.suffix == ".parquet":
            return str(pyarrow.parquet.read_table(file).to_pylist()) + str(pyarrow.parquet.read_metadata(file).to_dict())
        with open(file, "rb") as stream:
            return str(list(fastavro.reader(stream))) if file.suffix == ".avro" else ""

    files = [file for file in (*STORE.rglob("*"), *WORK.glob("stores/log/*/erased/*"), *WORK.glob("cluster/node-*/node.log")) if file.is_file()]
    return [file for file in files if key.encode() in file.read_bytes() or key in content(file)]


def send(topic, keys):
    produce(topic, [{"key": key, "value": json.dumps({"owner": key, "at": time.time()})} for key in keys])


def start_erasure(topic, key):
    return subprocess.Popen([os.environ["BARNABAS"], "table", "erase", topic, "--key", key, "--yes"], stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT, text=True)


def state_of(topic):
    """Changes with every step of an erasure."""
    return {str(file) for file in (*STORE.glob(f"*/{topic}/*/*/*"), *WORK.glob(f"stores/log/*/erased/{topic}"))}


def with_kills():
    """Each erasure has an earlier table in mode append, and the present one in mode latest. The converters die after its Nth change."""
    keys = [f"0-secret-{n:02}" for n in range(40)]
    create("people")
    send("people", [*keys, "stays"])
    until("the first table", lambda: count("people") == len(keys) + 1)
    alter("people", "table.mode", "latest")
    until("the second table", lambda: "people@1" in names())
    assert {file.suffix for file in files_with(keys[0])} >= {".parquet", ".avro"}

    for number, key in enumerate(keys):
        send("people", [key])
        command, seen, changes = start_erasure("people", key), state_of("people"), 0
        while changes <= 5 * number and command.poll() is None:
            now = state_of("people")
            seen, changes = now, changes + len(now - seen) + bool(seen - now)
            time.sleep(0.001)
        has_ended = command.poll() is not None
        kill_converters()
        output = command.communicate(timeout=TIMEOUT)[0]
        if command.returncode != 0:
            assert "nothing was erased" in output and files_with(key), output
            output = barnabas("table", "erase", "people", "--key", key, "--yes")
        assert "Found 2 records" in output and "Erased:" in output and "standby" in output, output
        same(files_with(key), [], f"the files with {key} after a kill at change {5 * number + 1}")
        if has_ended:
            break
    print(f"killed the converters during {number} erasures")
    assert has_ended and number > 2

    # The table is off, and both the command and the node that erases die once the erasure is stored.
    key = keys[number + 1]
    alter("people", "table.mode", "off")
    command = start_erasure("people", key)
    until("the erasure to be stored", lambda: "is stored" in command.stdout.readline())
    command.kill()
    kill_and_restart(1)
    until("the erasure to end by itself", lambda: not has_key(key))

    alter("people", "table.mode", "append")
    until("a third table", lambda: "people@2" in names())
    same([row["owner"] for row in rows("people")], [*keys[number + 2:], "stays"], "the rows after a rebuild")
    assert "has this key" in barnabas("table", "erase", "people", "--key", "typo", "--yes", status=1)
    trail = barnabas("audit", "--output", "json")
    assert "table erase people, below the offsets" in trail and "secret" not in trail, trail


def has_key(key):
    try:
        return bool(files_with(key))
    except FileNotFoundError:
        return True
