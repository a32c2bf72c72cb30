"""Reads the tables of `values` with Spark."""
import os
import re
import subprocess
from pathlib import Path

import pyarrow.parquet

from cluster import TIMEOUT, WORK, barnabas, in_order, same
from values import compare, convert_all


def query(table, queries):
    """Returns the results of some queries by their names, with the settings that `table describe` prints for a table."""
    settings = re.findall(r"^ *(spark\.\S+=\S+)$", barnabas("table", "describe", table), re.MULTILINE)
    opens = [f"--add-opens=java.base/{name}=ALL-UNNAMED" for name in ("java.lang.invoke", "java.nio", "java.util", "sun.nio.ch", "sun.util.calendar")]
    with open(WORK / "spark.log", "w") as log:
        done = subprocess.run([os.environ["JDK17"] + "/bin/java", "-Xmx2g", "-XX:TieredStopAtLevel=1", f"-Djava.io.tmpdir={WORK}", *opens,
                               *(f"-D{setting}" for setting in settings), "-cp", f"{WORK}/spark/*", Path(__file__).with_name("Queries.java"),
                               *(f"{WORK}/results/{name}={sql}" for name, sql in queries.items())],
                              cwd=WORK, stdout=log, stderr=log, timeout=4 * TIMEOUT)
    assert done.returncode == 0, "".join(line for line in open(WORK / "spark.log") if not re.search(r" INFO |^\s+at ", line))[-4000:]
    return {name: pyarrow.parquet.read_table(WORK / "results" / name) for name in queries}


def read_with_spark():
    cases = convert_all()
    select = re.search(r"SELECT .*", barnabas("table", "describe", "Shop.orders.v1"))[0]
    queries = {case.topic: select.replace("Shop.orders.v1", case.topic) for case in cases} | {
        "tables": "SHOW TABLES IN barnabas.topics",
        "negative": "SELECT count(*) AS n FROM barnabas.topics.avro WHERE id_2 < 0",
        "recent": "SELECT count(f0) AS n FROM barnabas.topics.wide WHERE _kafka.timestamp >= '2024-01-01T00:00:00Z'",
        "names": "SELECT ID, id_2 FROM barnabas.topics.`Shop.orders.v1`",
        "files": "SELECT sum(record_count) AS n FROM barnabas.topics.avro.files",
    }
    result = query("Shop.orders.v1", queries).get
    for case in cases:
        same(set(result(case.topic).column_names), {"_kafka", *case.columns}, f"the columns of {case.topic}")
        compare(case, in_order(result(case.topic)))
    same(sorted(result("tables")["tableName"].to_pylist()), sorted(case.topic for case in cases), "the tables")
    same([result(name)["n"].to_pylist() for name in ("negative", "recent", "files")], [[2], [9], [6]], "the counts")
    same(result("names").to_pylist(), [{"ID": 1, "id_2": "upper"}], "the fields whose names differ only in case")
