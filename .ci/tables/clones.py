"""Copies of a single node, which share its stores. They take turns in the cluster's directory."""
import shutil

from cluster import WORK, barnabas, create, describe, expect_numbers, numbers, same, until, verify

CLUSTER = WORK / "cluster"


def stop():
    barnabas("quorum", "stop", "--dir", CLUSTER)


def start():
    barnabas("quorum", "bootstrap", "--local", 1, "--dir", CLUSTER)


def replace_with(copy):
    stop()
    CLUSTER.rename(copy.with_name(f"before-{copy.name}"))
    copy.rename(CLUSTER)
    start()


def copy_disk(name):
    stop()
    copy = shutil.copytree(CLUSTER, WORK / name)
    start()
    return copy


def await_conflict():
    until("the conflict to be reported", lambda: "since this cluster last ran" in barnabas("status", status=None))


def winner():
    create("orders")
    numbers("orders", range(10))
    expect_numbers("orders", range(10))
    original = copy_disk("original")
    numbers("orders", range(100, 105))
    expect_numbers("orders", [*range(10), *range(100, 105)])

    replace_with(original)
    await_conflict()
    barnabas("storage", "take-over", "--uploads", "discard", "--yes")
    barnabas("partition", "recover", "orders:0", "--yes")
    # The original's records reach beyond the offsets of the clone's.
    numbers("orders", range(10, 20))
    verify("orders", 20)
    expect_numbers("orders", range(20))
    same(describe("orders")["summary"]["build"], 1, "the build")


def overtaken():
    def files():
        return sorted((path, path.stat().st_mtime_ns) for path in (WORK / "stores/tables").rglob("*") if path.is_file())

    create("visits")
    numbers("visits", range(10))
    expect_numbers("visits", range(10))
    clone = copy_disk("clone")
    numbers("visits", range(10, 20))
    expect_numbers("visits", range(20))
    stop()
    before = files()

    replace_with(clone)
    await_conflict()
    # The only replica of `visits` stops because of the newer uploads, but a new topic has a leader, which tries rounds.
    create("rehearsal")
    numbers("rehearsal", range(5))
    until("a refused round", lambda: "another copy of this cluster owns" in describe("rehearsal")["summary"]["problem"])
    same(files(), before, "the files of the tables")
    expect_numbers("visits", range(20))
