"""A PostgreSQL table, and its copies through Debezium with Avro and with JSON, while nodes and converters are killed."""
import json
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date, datetime
from decimal import Decimal

from cluster import alter, barnabas, count, create, describe, kill_and_restart, kill_converters, load, same, until
from postgres import AVRO, JSON, capture, database_and_worker, sql
from spark import query

TOPICS = ["avro.public.orders", "json.public.orders"]
PARSERS = {"day": date.fromisoformat, "placed": datetime.fromisoformat, "paid": datetime.fromisoformat}

TABLE = """
    CREATE TABLE orders (id bigserial PRIMARY KEY, customer text NOT NULL, amount numeric(10, 2) NOT NULL, rate numeric, day date,
                         placed timestamp, paid timestamptz, opens time, count int);
    ALTER SEQUENCE orders_id_seq RESTART 9007199254740000;
    INSERT INTO orders (customer, amount, rate, day, placed, paid, opens, count)
      SELECT 'Zoë "' || n || '" 東京', n / 100.0, n / 7.0, date '1969-12-01' + n, timestamp '1969-12-31' + n * interval '1 hour 1 microsecond',
             timestamptz '2024-03-31 00:00+02' + n * interval '1 minute', time '23:00' + n * interval '1 second', n
      FROM generate_series(1, 3000) n;"""

CHANGES = """BEGIN;
    INSERT INTO orders (customer, amount) SELECT md5(random()::text), random() * 1000 FROM generate_series(1, 3);
    UPDATE orders SET amount = amount - 7.31, paid = now() WHERE id IN (SELECT id FROM orders ORDER BY random() LIMIT 10);
    UPDATE orders SET id = -id WHERE id IN (SELECT id FROM orders ORDER BY random() LIMIT 1);
    DELETE FROM orders WHERE id IN (SELECT id FROM orders ORDER BY random() LIMIT 2);
    COMMIT;"""


def source_rows():
    # A numeric without a scale becomes text, and Debezium drops its final zeros.
    lines = sql("SELECT to_jsonb(orders) || jsonb_build_object('rate', trim_scale(rate)::text) FROM orders ORDER BY id").splitlines()
    return [{name: PARSERS[name](value) if value and name in PARSERS else value for name, value in json.loads(line, parse_float=Decimal).items()}
            for line in lines]


def copied_rows(arrow):
    rows = sorted(arrow.to_pylist(), key=lambda row: row["id"])
    for row in rows:
        same((row.pop("_key"), row.pop("_kafka")["error"]), ({"id": row["id"]}, None), f"the key and the error of {row}")
    return rows


def await_copies():
    """The last change is a row with a new name, but it may overtake the other partitions."""
    last = f"last {time.time()}"
    sql(f"INSERT INTO orders (customer, amount) VALUES ('{last}', 0)")
    expected = source_rows()
    for topic in TOPICS:
        until(f"the last row in {topic}", lambda: count(topic) and len(load(topic).scan(f"customer = '{last}'").to_arrow()), pause=1)
        barnabas("table", "verify", topic)
        same(copied_rows(load(topic).scan().to_arrow()), expected, f"the rows of {topic}")
    return expected


def set_mode(mode):
    for topic in TOPICS:
        alter(topic, "table.mode", mode)


def copy_of_a_table():
    def change():
        while not stop.wait(0.2):
            sql(CHANGES)

    def advance():
        before = [load(topic).current_snapshot().snapshot_id for topic in TOPICS]
        until("new rows", lambda: all(load(topic).current_snapshot().snapshot_id not in before for topic in TOPICS))

    stop = threading.Event()
    # With these times, compaction removes tombstones before the tables have read them.
    for leader, topic in enumerate(TOPICS, 2):
        create(topic, 3, leader, {"table.mode": "latest", "cleanup.policy": "compact", "max.compaction.lag.ms": "3000", "delete.retention.ms": "1000"})
    with database_and_worker():
        sql(TABLE)
        capture("avro", AVRO)
        capture("json", JSON)
        await_copies()
        writer = ThreadPoolExecutor().submit(change)
        try:
            for node in 1, 2, 3:
                kill_and_restart(node, lambda: node == 2 and sql("ALTER TABLE orders ADD COLUMN note text; UPDATE orders SET note = 'n' || count"))
                kill_converters()
                advance()
            set_mode("off")
            time.sleep(10)
        finally:
            stop.set()
        writer.result()

        def tombstones_are_gone():
            sql("INSERT INTO orders (customer, amount) SELECT 'late', n FROM generate_series(1, 30) n")
            return all(len(barnabas("tail", topic, "--from", "beginning", "--no-follow", "--format", "%o\\n").split())
                       == int(sql("SELECT count(*) FROM orders")) for topic in TOPICS)

        until("compaction to remove the tombstones that the tables have not read", tombstones_are_gone, pause=3)
        set_mode("latest")
        sql(CHANGES)
        expected = await_copies()

    for topic in TOPICS:
        same(describe(topic)["details"]["notices"], [], f"the notices of {topic}")
        same(len(load(topic).scan(f"id = {expected[0]['id']}").to_arrow()), 1, f"the rows of one id in {topic}")
        assert load(topic).current_snapshot().summary["total-position-deletes"] != "0", "no row is deleted by position"
    for topic, arrow in query(TOPICS[0], {topic: f"SELECT * FROM barnabas.topics.`{topic}`" for topic in TOPICS}).items():
        same(copied_rows(arrow), expected, f"the rows of {topic} in Spark")
    print(f"{len(expected)} rows equal their source")
