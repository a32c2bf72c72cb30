"""The tables of a standby, and those of a cluster that a reverse or a recovery takes records from."""
import os
import re
import shutil
import signal

from clones import CLUSTER, start, stop
from cluster import WORK, barnabas, connected_to, create, describe, expect_numbers, names, node_pid, numbers, same, until, verify
from faults import has_ended


def standby():
    source = os.environ["BARNABAS_BOOTSTRAP"]
    create("mirrored")
    numbers("mirrored", range(10))
    started = barnabas("quorum", "bootstrap", "--local", 1, "--dir", WORK / "standby", "--port", int(os.environ["SPARE_PORT"]))
    addresses = [re.search(f"^{name}: *(.*)", started, re.MULTILINE)[1] for name in ("bootstrap servers", "console")]
    try:
        with connected_to(*addresses):
            barnabas("config", "set", "nodes", f"storage.url={WORK}/stores/standby-log", "storage.backup.interval.ms=1000")
            barnabas("link", "create", "paris", "--from", source, "--topic", "mirrored")
            until("the records on a standby without table.url", lambda: '{"n": 9}' in barnabas(
                "tail", "mirrored", "--from", "beginning", "--no-follow", status=None))
            barnabas("config", "set", "nodes", f"table.url={WORK}/stores/standby-tables")
            expect_numbers("mirrored", range(10))
            barnabas("link", "failover", "paris", "--yes")
            numbers("mirrored", range(100, 108))
            kept = [*range(10), *range(100, 108)]
            expect_numbers("mirrored", kept)

        # These records have the same offsets as some of the new primary's.
        numbers("mirrored", range(10, 15))
        expect_numbers("mirrored", range(15))
        with connected_to(*addresses):
            barnabas("link", "reverse", "paris", "--yes")
        until("a second build", lambda: "mirrored@1" in names())
        expect_numbers("mirrored", kept)
        expect_numbers("mirrored@1", range(15))
        verify("mirrored", len(kept))
        barnabas("link", "failover", "paris", "--yes")
    finally:
        barnabas("quorum", "stop", "--dir", WORK / "standby")


def kill(node):
    pid = node_pid(node)
    if not has_ended(pid):
        os.kill(pid, signal.SIGKILL)
    until(f"the end of node {node}", lambda: has_ended(pid))


def recover(*options):
    barnabas("quorum", "recover", "--config", CLUSTER / "node-1/node.properties", "--yes", *options)
    start()


def majority_lost():
    """Node 1 survives without the newest records. The recovery takes them from the remote storage, so the table continues."""
    create("ledger", leader=2)
    numbers("ledger", range(10))
    expect_numbers("ledger", range(10))
    kill(1)
    numbers("ledger", range(10, 20))
    until("the rows of records that node 1 lacks", lambda: describe("ledger")["summary"]["totals"]["rows"] == 20)
    for node in 2, 3:
        kill(node)
        shutil.rmtree(CLUSTER / f"node-{node}")
    recover()
    numbers("ledger", range(20, 25))
    expect_numbers("ledger", range(25))
    verify("ledger", 25)
    same(describe("ledger")["summary"]["build"], 1, "the build")


def old_disk():
    """A machine goes back to a snapshot of its disk, which also has the remote storage. Only the tables are elsewhere."""
    disk = CLUSTER, WORK / "stores/log"
    create("stock")
    numbers("stock", range(10))
    expect_numbers("stock", range(10))
    stop()
    copies = [shutil.copytree(directory, WORK / f"snapshot/{directory.name}") for directory in disk]
    start()
    numbers("stock", range(10, 15))
    expect_numbers("stock", range(15))
    stop()
    for directory, copy in zip(disk, copies):
        shutil.rmtree(directory)
        copy.rename(directory)
    recover("--from-copy")

    # The new records reach beyond the offsets of the lost ones.
    numbers("stock", range(100, 108))
    until("the table to stop", lambda: describe("stock")["summary"]["state"] == "stopped")
    expect_numbers("stock", range(15))
    assert "table rebuild" in barnabas("table", "verify", "stock", status=1)
    barnabas("table", "rebuild", "stock", "--yes")
    verify("stock", 18)
    expect_numbers("stock", [*range(10), *range(100, 108)])
    expect_numbers("stock@1", range(15))
