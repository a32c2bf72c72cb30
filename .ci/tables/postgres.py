"""PostgreSQL, and Debezium on a Kafka Connect worker whose jars `run` has fetched."""
import os
import shutil
import subprocess
import sys
import tempfile
from contextlib import contextmanager, suppress
from pathlib import Path

import requests

from cluster import CLIENT, TIMEOUT, WORK, until

PORT = int(os.environ["SPARE_PORT"])
REST = f"http://127.0.0.1:{PORT + 1}"
PROGRAMS = Path(sys.executable).parent
AVRO = "org.apache.pulsar.kafka.shade.io.confluent.connect.avro.AvroConverter"
JSON = "org.apache.kafka.connect.json.JsonConverter"


def sql(text):
    return subprocess.run([PROGRAMS / "psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", "127.0.0.1", "-p", str(PORT), "-U", "shop", "postgres"],
                          input=text, text=True, stdout=subprocess.PIPE, check=True, env=os.environ | {"PGCLIENTENCODING": "UTF8", "PGTZ": "UTC"}).stdout


@contextmanager
def database_and_worker():
    # PostgreSQL refuses to run as root, and another user cannot enter WORK.
    directory = tempfile.mkdtemp()
    owner = {"user": "nobody"} if os.geteuid() == 0 else {}
    if owner:
        shutil.chown(directory, "nobody")

    def postgres(program, *arguments):
        subprocess.run([PROGRAMS / program, "-D", "data", *arguments], cwd=directory, stdout=subprocess.DEVNULL, check=True, **owner)

    (WORK / "worker.properties").write_text(f"""
        bootstrap.servers={CLIENT["bootstrap.servers"]}
        group.id=debezium
        config.storage.topic=debezium-configs
        offset.storage.topic=debezium-offsets
        status.storage.topic=debezium-status
        config.storage.replication.factor=-1
        offset.storage.replication.factor=-1
        status.storage.replication.factor=-1
        key.converter={JSON}
        value.converter={JSON}
        listeners={REST}
        plugin.path={WORK}/plugins""")
    with open(WORK / "worker.log", "w") as log:
        worker = subprocess.Popen([os.environ["JDK25"] + "/bin/java", "-Xmx384m", "-XX:TieredStopAtLevel=1", "-cp", f"{WORK}/connect/*",
                                   "org.apache.kafka.connect.cli.ConnectDistributed", WORK / "worker.properties"], stdout=log, stderr=log)
    try:
        postgres("initdb", "--username", "shop", "--auth", "trust", "--encoding", "UTF8", "--no-locale", "--no-sync")
        postgres("pg_ctl", "start", "--log", "log", "-o", f"-h 127.0.0.1 -p {PORT} -k '' -c wal_level=logical")
        yield
    finally:
        worker.kill()
        with suppress(subprocess.CalledProcessError):
            postgres("pg_ctl", "stop", "-m", "immediate")
        shutil.rmtree(directory)


def capture(prefix, converter):
    """Starts a connector that writes the table `orders` to the topic PREFIX.public.orders."""
    files = WORK.glob("cluster/node-*/node.properties")
    registries = ",".join("http://" + line.split("=")[1] for file in files for line in file.read_text().splitlines()
                          if line.startswith("schema.registry.listener="))
    config = {"connector.class": "io.debezium.connector.postgresql.PostgresConnector", "plugin.name": "pgoutput", "slot.name": prefix,
              "publication.name": prefix, "database.hostname": "127.0.0.1", "database.port": PORT, "database.user": "shop",
              "database.dbname": "postgres", "table.include.list": "public.orders", "topic.prefix": prefix}
    for side in "key", "value":
        config |= {f"{side}.converter": converter, f"{side}.converter.schema.registry.url": registries}

    def attempt():
        with suppress(requests.ConnectionError):
            return requests.put(f"{REST}/connectors/{prefix}/config", json=config, timeout=TIMEOUT).ok

    until(f"the worker to take the connector {prefix}", attempt)
