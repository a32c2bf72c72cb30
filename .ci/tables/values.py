"""Topics with every kind of value, and the exact columns and rows that their tables must have."""
import io
import json
import os
import random
import struct
from dataclasses import dataclass
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal

import fastavro
import polars
import requests
from pyiceberg.types import ListType, MapType, StructType

from cluster import TIMEOUT, create, load, produce, rows, same, verify

NOON = datetime(2024, 2, 29, 12, 0, 0, 123000, timezone.utc)


@dataclass
class Case:
    """A row lists its values that are not null. Of `_kafka`, it lists those to compare; `raw` and `error` are always compared."""
    topic: str
    columns: dict
    records_and_rows: list
    settings: dict = None


class Mentions(str):
    """Equals any text that contains it."""

    def __eq__(self, other):
        return isinstance(other, str) and str(self) in other


def register(subject, kind, schema):
    """Returns the prefix of the values that have this schema."""
    registry = os.environ["REGISTRY"].rstrip("/")
    requests.put(f"{registry}/config/{subject}", json={"compatibility": "NONE"}, timeout=TIMEOUT).raise_for_status()
    text = schema if kind == "PROTOBUF" else json.dumps(schema)
    response = requests.post(f"{registry}/subjects/{subject}/versions", json={"schemaType": kind, "schema": text}, timeout=TIMEOUT)
    assert response.ok, response.text
    return struct.pack(">bi", 0, response.json()["id"]) + (b"\0" if kind == "PROTOBUF" else b"")


def record(name, /, **fields):
    return {"type": "record", "name": name, "fields": [{"name": field, "type": kind} for field, kind in fields.items()]}


def avro(subject, schema):
    """Returns a serializer."""
    prefix, parsed = register(subject, "AVRO", schema), fastavro.parse_schema(schema)

    def serialize(**value):
        out = io.BytesIO()
        fastavro.schemaless_writer(out, parsed, value)
        return prefix + out.getvalue()

    return serialize


def varint(n):
    return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)


def message(*fields):
    """Encodes pairs of a field's number and an integer or bytes as Protobuf."""
    return b"".join(varint(number << 3) + varint(value % 2**64) if isinstance(value, int) else varint(number << 3 | 2) + varint(len(value)) + value
                    for number, value in fields)


def avro_versions():
    first = avro("avro", record("Order", id="int", note="string", customer=record("Customer", age="int", score="float", city="string")))
    second = record("Order", id="long", comment="string", customer=record("Customer", age="long", score="double", vip="boolean"))
    second["fields"][1]["aliases"] = ["note"]
    second = avro("avro", second)
    third = avro("avro", record("Order", id="string"))
    old = {"id": -1, "note": "Zoë 🙂", "customer": {"age": 30, "score": 0.5, "city": "Oslo"}}
    customer = {"age": 2**40, "score": 0.1, "vip": True}
    return Case("avro", {"id_2": "long", "comment": "string", "customer": {"age": "long", "score": "double", "city": "string", "vip": "boolean"},
                         "id": "string"},
                [(first(**old), {"id_2": -1, "comment": old["note"], "customer": old["customer"]}),
                 (second(id=2**63 - 1, comment="new", customer=customer), {"id_2": 2**63 - 1, "comment": "new", "customer": customer}),
                 (third(id="A-1"), {"id": "A-1"})] * 2)


def avro_types():
    def logical(kind, name, **more):
        return {"type": kind, "logicalType": name, **more}

    serialize = avro("types", record(
        "Types", price=logical("bytes", "decimal", precision=30, scale=2), cents=logical("bytes", "decimal", precision=5, scale=2),
        day=logical("int", "date"), at=logical("long", "timestamp-millis"), local=logical("long", "local-timestamp-micros"), blob="bytes",
        colour={"type": "enum", "name": "Colour", "symbols": ["RED", "BLUE"]}, ratio="float", missing=["null", "int"],
        items={"type": "array", "items": record("Item", sku="string")}, counts={"type": "map", "values": "long"}))
    value = {"price": Decimal("-12345678901234567890123456.78"), "cents": Decimal("-0.01"), "day": date(1969, 12, 31), "at": NOON,
             "local": datetime(2001, 2, 3, 4, 5, 6, 7), "blob": b"\0\xff", "colour": "BLUE", "ratio": 1.5, "items": [{"sku": "a"}, {"sku": "b"}]}
    return Case("types", {"price": "decimal(30, 2)", "cents": "decimal(5, 2)", "day": "date", "at": "timestamptz", "local": "timestamp",
                          "blob": "binary", "colour": "string", "ratio": "float", "missing": "int", "items": [{"sku": "string"}],
                          "counts": ("string", "long")},
                [(serialize(**value, missing=None, counts={"x": 1}), value | {"counts": [("x", 1)]})])


def avro_shapes():
    def version(*branches):
        return avro("shapes", record("Shapes", chain=record("Link", n="int", next=["null", "Link"]), nothing=record("Nothing"), choice=list(branches)))

    first, second = version("null", "int", "string"), version("null", record("Point", x="int"), "string", "int")
    value = {"chain": {"n": 1, "next": {"n": 2, "next": None}}, "nothing": {}}
    row = {"chain": {"n": 1, "next": '{"n":2,"next":null}'}, "nothing": "{}"}
    return Case("shapes", {"chain": {"n": "int", "next": "string"}, "nothing": "string",
                           "choice": {"int": "int", "string": "string", "Point": {"x": "int"}}},
                [(first(**value, choice=7), row | {"choice": {"int": 7}}), (second(**value, choice={"x": 3}), row | {"choice": {"Point": {"x": 3}}}),
                 (first(**value, choice="s"), row | {"choice": {"string": "s"}}), (second(**value, choice=8), row | {"choice": {"int": 8}}),
                 (first(**value, choice=None), row)])


def protobuf_versions():
    first = register("protobuf", "PROTOBUF", """syntax = "proto3";
        message Order { int32 id = 1; string note = 2; Part part = 3; }
        message Part { int32 size = 1; string gone = 2; }""")
    second = register("protobuf", "PROTOBUF", """syntax = "proto3";
        import "google/protobuf/timestamp.proto";
        message Order { int64 id = 1; string renamed = 2; Part part = 3; uint64 big = 4; google.protobuf.Timestamp at = 5; Tree tree = 6;
                        Nothing nothing = 7; oneof choice { string text = 8; bool flag = 9; } repeated string tags = 10; }
        message Part { int64 size = 1; bytes added = 3; }
        message Tree { string name = 1; Tree child = 2; }
        message Nothing {}""")
    old = first + message((1, -5), (2, b"old"), (3, message((1, 6), (2, b"x"))))
    new = second + message((1, 2**40), (2, b"new"), (3, message((1, 2**41), (3, b"\xff"))), (4, 2**64 - 1),
                           (5, message((1, int(NOON.timestamp())), (2, 123_000_000))), (6, message((1, b"a"), (2, message((1, b"b"))))),
                           (7, b""), (9, 1), (10, b"t"), (10, b"u"))
    return Case("protobuf", {"id": "long", "renamed": "string", "part": {"size": "long", "gone": "string", "added": "binary"}, "big": "decimal(20, 0)",
                             "at": "timestamptz", "tree": {"name": "string", "child": "string"}, "nothing": "string",
                             "text": "string", "flag": "boolean", "tags": ["string"]},
                [(old, {"id": -5, "renamed": "old", "part": {"size": 6, "gone": "x"}}),
                 (new, {"id": 2**40, "renamed": "new", "part": {"size": 2**41, "added": b"\xff"}, "big": Decimal(2**64 - 1), "at": NOON,
                        "tree": {"name": "a", "child": '{"name":"b"}'}, "nothing": "{}", "flag": True, "tags": ["t", "u"]})] * 2)


def json_versions():
    def an_object(**properties):
        return {"type": "object", "properties": {name: {"type": kind} if isinstance(kind, str) else kind for name, kind in properties.items()}}

    first = register("json", "JSON", an_object(id="integer", inner=an_object(gone="string")))
    second = register("json", "JSON", an_object(id="integer", inner=an_object(added="number"), at={"type": "string", "format": "date-time"}))
    old, new = {"id": 2**62 + 1, "inner": {"gone": "x"}}, {"id": 2, "inner": {"added": 0.25}}
    return Case("json", {"id": "long", "inner": {"gone": "string", "added": "double"}, "at": "timestamptz"},
                [(first + json.dumps(old).encode(), old), (second + json.dumps(new | {"at": NOON.isoformat()}).encode(), new | {"at": NOON})] * 2)


def without_ids():
    register("bare-proto", "PROTOBUF", 'syntax = "proto3"; message Reading { string sensor = 1; int64 level = 2; }')
    return Case("bare", {"sensor": "string", "level": "long"}, [(message((1, b"north"), (2, 42)), {"sensor": "north", "level": 42})],
                {"table.value.subject": "bare-proto"})


def difficult_names():
    return Case("Shop.orders.v1", {"id": "double", "ID_2": "string", "a_b": "boolean", "_kafka_2": "double", "नाम": "string"},
                [('{"id": 1, "ID": "upper", "a.b": true, "_kafka": 2.5, "नाम": "x"}',
                  {"id": 1, "ID_2": "upper", "a_b": True, "_kafka_2": 2.5, "नाम": "x"})])


def bad_values():
    def raw(value, error=None):
        return value, {"_kafka": {"raw": value, "error": error, "value_size": len(value)}}

    good = avro("bad", record("Good", text="string"))
    tombstone = {"key": b"k", "value": None, "headers": [("h", b"1"), ("h", None)]}
    return Case("bad", {"text": "string"}, [
        (good(text="first"), {"text": "first", "_kafka": {"schema_id": struct.unpack(">i", good(text="")[1:5])[0]}}),
        raw(b"\xff\xfegarbage"), raw(b""), raw(b'{"cut": ', Mentions("")), raw(good(text="truncated")[:-3], Mentions("")),
        raw(struct.pack(">bi", 0, 987654) + b"x", Mentions("987654")),
        (tombstone, {"_kafka": {"key": b"k", "value_size": None, "headers": [{"key": "h", "value": b"1"}, {"key": "h", "value": None}]}}),
        raw(good(text="x" * 16_000_000), Mentions("not decoded")), raw(b"\xff" + random.Random(1).randbytes(16_000_000)),
        (good(text="last"), {"text": "last"})], {"max.message.bytes": str(16 << 20)})


def wide_and_old():
    """The columns end at 500, of which `_kafka` takes 13."""
    fields = [f"f{i}" for i in range(1000)]
    serialize = avro("wide", record("Wide", **dict.fromkeys(fields, "string")))

    def record_and_row(week):
        at = NOON - timedelta(weeks=week)
        value = {field: f"{week}{field}" for field in fields}
        other = json.dumps({field: value[field] for field in fields[487:]}, separators=(",", ":"))
        return ({"value": serialize(**value), "timestamp": round(at.timestamp() * 1000)},
                {field: value[field] for field in fields[:487]} | {"_other": other, "_kafka": {"timestamp": at}})

    return Case("wide", dict.fromkeys(fields[:487] + ["_other"], "string"), [record_and_row(week) for week in range(52)])


def convert_all():
    """Returns the cases once their tables are complete."""
    cases = [case() for case in (avro_versions, avro_types, avro_shapes, protobuf_versions, json_versions, without_ids, difficult_names,
                                 bad_values, wide_and_old)]
    # The first record gets a file of its own, which readers then read with later columns and wider types.
    for case in cases:
        create(case.topic, settings=case.settings)
        produce(case.topic, [case.records_and_rows[0][0]])
    for case in cases:
        rows(case.topic, 1)
        produce(case.topic, [value for value, _ in case.records_and_rows[1:]])
    for case in cases:
        rows(case.topic, len(case.records_and_rows))
    return cases


def type_of(kind):
    if isinstance(kind, StructType):
        return {field.name: type_of(field.field_type) for field in kind.fields}
    if isinstance(kind, MapType):
        return type_of(kind.key_type), type_of(kind.value_type)
    return [type_of(kind.element_type)] if isinstance(kind, ListType) else str(kind)


def without_nulls(value):
    return {name: without_nulls(inner) for name, inner in value.items() if inner is not None} if isinstance(value, dict) else value


def compare(case, table):
    same(len(table), len(case.records_and_rows), f"the number of rows in {case.topic}")
    for offset, (row, (_, expected)) in enumerate(zip(table, case.records_and_rows)):
        kafka = {"partition": 0, "offset": offset, "raw": None, "error": None} | expected.get("_kafka", {})
        same(without_nulls(row) | {"_kafka": {name: row["_kafka"][name] for name in kafka}}, expected | {"_kafka": kafka}, f"row {offset} of {case.topic}")


def read_with_pyiceberg():
    for case in convert_all():
        columns = type_of(load(case.topic).schema().as_struct())
        del columns["_kafka"]
        same(columns, case.columns, f"the columns of {case.topic}")
        compare(case, rows(case.topic))
    # Filters use the statistics of the files. PyIceberg 0.11.1 would fail at the bounds of an int in a column that is now a long.
    same(len(load("avro").scan(row_filter="id_2 < 0").to_arrow()), 2, "the rows with a negative id")
    same(len(load("wide").scan("_kafka.timestamp >= '2024-01-01T00:00:00+00:00'", ("f0",)).to_arrow()), 9, "the rows of 2024")
    same(sorted(polars.scan_iceberg(load("protobuf")).collect()["id"]), [-5, -5, 2**40, 2**40], "the ids that Polars reads")
    verify("bad", 10)
