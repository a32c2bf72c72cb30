"""The effects on a table of what happens to its topic."""
import random
from pathlib import Path

from cluster import WORK, admin, alter, barnabas, count, create, describe, expect_numbers, load, names, numbers, produce, rows, same, until, verify


def builds(topic):
    return [name for name in names() if name.split("@")[0] == topic]


def rebuild_and_delete():
    create("events")
    numbers("events", range(10))
    expect_numbers("events", range(10))

    alter("events", "table.mode", "off")
    same(describe("events")["summary"]["state"], "off", "the state")
    numbers("events", range(10, 20))
    # The converter takes its tables in turn, so it would have reached `events` before the second round of this one.
    create("witness")
    for n in range(2):
        numbers("witness", [n])
        expect_numbers("witness", range(n + 1))
    expect_numbers("events", range(10))
    alter("events", "table.mode", "append")
    expect_numbers("events", range(20))

    assert "table.mode=off" in barnabas("table", "delete", "events", "--yes", status=1)
    barnabas("table", "rebuild", "events", "--yes")
    # The name has all rows at any time.
    until("the end of the rebuild", lambda: same(count("events"), 20, "the rows") or builds("events") == ["events", "events@1"], pause=0.02)
    numbers("events", [20])
    expect_numbers("events", range(21))
    expect_numbers("events@1", range(20))
    same(builds("events"), ["events", "events@1"], "the builds")

    old = Path(load("events@1").location().removeprefix("file://"))
    assert list(old.rglob("*.parquet"))
    barnabas("table", "delete", "events@1", "--yes")
    same(builds("events"), ["events"], "the builds")
    same(list(old.rglob("*.parquet")) + list(old.rglob("*.avro")) + list(old.rglob("*.json")), [], "the files of the deleted build")
    verify("events", 21)

    barnabas("partition", "trim", "events", "--before", "5", "--yes")
    assert "only after" in barnabas("table", "rebuild", "events")
    until("the rebuild to wait", lambda: "its rebuild lacks" in barnabas("status", status=None))
    expect_numbers("events", range(21))
    assert "lacks 5 rows" in barnabas("table", "rebuild", "events", status=1)
    barnabas("table", "rebuild", "events", "--yes")
    verify("events", 16)


def recreate_and_restore():
    log = WORK / "stores/log"
    create("visits")
    numbers("visits", range(10))
    expect_numbers("visits", range(10))
    until("a backup of visits", lambda: "Would restore 1 topic" in barnabas(
        "restore", log, "--topic", "visits", "--dry-run", "--backup-only", status=None))
    barnabas("restore", log, "--topic", "visits", "--as", "visits-again")
    numbers("visits-again", [10])
    expect_numbers("visits-again", range(11))

    assert "barnabas table delete visits" in barnabas("topic", "delete", "visits", "--dry-run", status=None)
    admin().delete_topics(["visits"], operation_timeout=60)["visits"].result()
    same(describe("visits")["summary"]["state"], "off", "the state of a deleted topic's table")
    expect_numbers("visits", range(10))
    # The new topic has fewer records, so a converter that kept its offsets would never write again.
    create("visits")
    numbers("visits", range(100, 103))
    until("a second build", lambda: builds("visits") == ["visits", "visits@1"])
    expect_numbers("visits", range(100, 103))
    expect_numbers("visits@1", range(10))


def merge_and_delete():
    """Works with any store. The large value makes a file that is uploaded in parts."""
    create("orders.eu", settings={"max.message.bytes": str(16 << 20)})
    for n in range(10):
        numbers("orders.eu", [n])
        expect_numbers("orders.eu", range(n + 1))
    files = [task.file.file_path for task in load("orders.eu").scan().plan_files()]
    while not any(snapshot.summary.operation.value == "replace" for snapshot in load("orders.eu").snapshots()):
        n += 1
        assert n < 30, "the files are not merged"
        numbers("orders.eu", [n])
        expect_numbers("orders.eu", range(n + 1))
    large = b"\xff" + random.Random(1).randbytes(16_000_000)
    produce("orders.eu", [large])
    same([(row["n"], row["_kafka"]["raw"]) for row in rows("orders.eu", n + 2)], [(i, None) for i in range(n + 1)] + [(None, large)], "the rows")
    verify("orders.eu", n + 2)

    table = load("orders.eu")
    files += [task.file.file_path for task in table.scan().plan_files()] + [table.metadata_location, table.current_snapshot().manifest_list]
    assert all(table.io.new_input(file).exists() for file in files)
    alter("orders.eu", "table.mode", "off")
    barnabas("table", "delete", "orders.eu", "--yes")
    same((names(), [file for file in files if table.io.new_input(file).exists()]), ([], []), "the tables and files after the deletion")
