"""Random schemas and their evolutions in all three formats. Their own libraries decode the records, and PyIceberg reads the rows.

Nothing here shares code with the converter. Each field has an identity that survives a rename. Its value must be in the column that
has its name in the newest schema. A field that the newest schema lacks must be under one of its own names, or in a second column of
that name, which `table describe` must then report. SEED chooses other schemas.
"""
import io
import itertools
import json
import os
import random
import re
import subprocess
import sys
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta, timezone
from pathlib import Path

import fastavro
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

from cluster import WORK, create, describe, produce, rows, same
from values import register

NAMES = ["amount", "amount_2", "price", "net", "id", "note", "a", "b"]
EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
VALUES = {
    "int": lambda chance: chance.randint(-2**31, 2**31 - 1),
    "long": lambda chance: chance.choice([1, 2**53 + 1, chance.randint(-2**63, 2**63 - 1)]),
    "double": lambda chance: chance.choice([5.0, 2e18, chance.uniform(-1, 1)]),
    "string": lambda chance: chance.choice(["", "Zoë 🙂", "7"]) + str(chance.random()),
    "boolean": lambda chance: chance.random() < 0.5,
    "date": lambda chance: date(1970, 1, 1) + timedelta(days=chance.randint(-9999, 29999)),
    "timestamp": lambda chance: EPOCH + timedelta(microseconds=chance.randint(-10**15, 2 * 10**15)),
}


@dataclass(frozen=True)
class Field:
    number: int
    name: str
    kind: str
    is_list: bool = False
    fields: tuple = ()
    alias: str = None


@dataclass
class Evolution:
    chance: random.Random
    follows_renames: bool
    numbers: itertools.count = field(default_factory=lambda: itertools.count(1))

    def new(self, taken, depth):
        name = self.chance.choice([name for name in NAMES if name not in taken])
        if depth < 2 and self.chance.random() < 0.25:
            return Field(next(self.numbers), name, "struct", self.chance.random() < 0.3, self.first(depth + 1))
        return Field(next(self.numbers), name, self.chance.choice(list(VALUES)), self.chance.random() < 0.2)

    def first(self, depth=0):
        fields = []
        for _ in range(self.chance.randint(2, 4)):
            fields.append(self.new({one.name for one in fields}, depth))
        return tuple(fields)

    def next(self, old, depth=0):
        """Renames, drops, widens, retypes and adds fields. A new field may get a name that has just become free."""
        fields = []
        for position, one in enumerate(old):
            taken = {other.name for other in (*fields, *old[position:])}
            one, step = replace(one, alias=None), self.chance.random()
            if step < 0.25 and self.follows_renames and len(taken) < len(NAMES):
                one = replace(one, name=self.new(taken, 9).name, alias=one.name)
            elif step < 0.35 and fields:
                continue
            elif step < 0.5 and one.kind == "int":
                one = replace(one, kind="long")
            elif step < 0.42 and one.kind != "struct":
                one = replace(one, number=next(self.numbers), kind=self.chance.choice(list(VALUES)))
            fields.append(replace(one, fields=self.next(one.fields, depth + 1)) if one.fields else one)
        if len(fields) < 6 and self.chance.random() < 0.7:
            fields.append(self.new({one.name for one in fields}, depth))
        return tuple(fields)

    def value(self, fields):
        def single(one):
            return self.value(one.fields) if one.fields else VALUES[one.kind](self.chance)

        return {one.name: [single(one) for _ in range(self.chance.randint(1, 2))] if one.is_list else single(one) for one in fields}


class Avro:
    kind, follows_renames = "AVRO", True
    TYPES = {"date": {"type": "int", "logicalType": "date"}, "timestamp": {"type": "long", "logicalType": "timestamp-micros"}}

    def __init__(self, fields):
        self.schema = self.record("Root", fields)
        self.parsed = fastavro.parse_schema(self.schema)

    def record(self, name, fields):
        def type_of(one):
            single = self.record(f"R{one.number}", one.fields) if one.fields else self.TYPES.get(one.kind, one.kind)
            return {"type": "array", "items": single} if one.is_list else ["null", single]

        return {"type": "record", "name": name,
                "fields": [{"name": one.name, "type": type_of(one), "aliases": [one.alias] if one.alias else []} for one in fields]}

    def encode(self, value):
        out = io.BytesIO()
        fastavro.schemaless_writer(out, self.parsed, value)
        return out.getvalue()

    def decode(self, payload):
        return fastavro.schemaless_reader(io.BytesIO(payload), self.parsed)


class Protobuf:
    kind, follows_renames = "PROTOBUF", True
    TYPES = {"int": "sint32", "long": "int64", "boolean": "bool", "date": "google.type.Date", "timestamp": "google.protobuf.Timestamp"}

    def __init__(self, fields):
        self.fields = fields
        self.schema = 'syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/type/date.proto";' + self.message("Root", fields)
        directory = WORK / "protobuf"
        (directory / "google/type").mkdir(parents=True, exist_ok=True)
        (directory / "google/type/date.proto").write_text(
            'syntax = "proto3"; package google.type; message Date { int32 year = 1; int32 month = 2; int32 day = 3; }')
        (directory / "root.proto").write_text(self.schema)
        subprocess.run([Path(sys.executable).with_name("protoc"), "--include_imports", "-oset", "root.proto"], cwd=directory, check=True,
                       capture_output=True)
        pool = descriptor_pool.DescriptorPool()
        for file in descriptor_pb2.FileDescriptorSet.FromString((directory / "set").read_bytes()).file:
            pool.Add(file)
        self.type = message_factory.GetMessageClass(pool.FindMessageTypeByName("Root"))

    def message(self, name, fields):
        lines = [f"{'repeated ' * one.is_list}{f'M{one.number}' if one.fields else self.TYPES.get(one.kind, one.kind)} {one.name} = {one.number};"
                 for one in fields]
        return f"message {name} {{ {' '.join(lines)} }} " + "".join(self.message(f"M{one.number}", one.fields) for one in fields if one.fields)

    def encode(self, value):
        def plain(part):
            if isinstance(part, datetime):
                seconds, micros = divmod((part - EPOCH) // timedelta(microseconds=1), 10**6)
                return {"seconds": seconds, "nanos": micros * 1000}
            if isinstance(part, date):
                return {"year": part.year, "month": part.month, "day": part.day}
            if isinstance(part, dict):
                return {name: plain(inner) for name, inner in part.items()}
            return [plain(item) for item in part] if isinstance(part, list) else part

        return self.type(**plain(value)).SerializeToString()

    def decode(self, payload):
        def single(one, part):
            if one.kind == "timestamp":
                return EPOCH + timedelta(seconds=part.seconds, microseconds=part.nanos // 1000)
            return date(part.year, part.month, part.day) if one.kind == "date" else struct_of(one.fields, part) if one.fields else part

        def struct_of(fields, message):
            return {one.name: [single(one, item) for item in getattr(message, one.name)] if one.is_list else single(one, getattr(message, one.name))
                    for one in fields}

        return struct_of(self.fields, self.type.FromString(payload))


class Json:
    """Its schemas have no aliases, so a field is its name."""
    kind, follows_renames = "JSON", False
    TYPES = {"int": {"type": "integer"}, "long": {"type": "integer"}, "double": {"type": "number"},
             "date": {"type": "string", "format": "date"}, "timestamp": {"type": "string", "format": "date-time"}}

    def __init__(self, fields):
        self.fields = fields
        self.schema = {"anyOf": [self.object(fields[:1]), self.object(fields)]}

    def object(self, fields):
        def type_of(one):
            single = self.object(one.fields) if one.fields else self.TYPES.get(one.kind, {"type": one.kind})
            return {"type": "array", "items": single} if one.is_list else {"oneOf": [{"type": "null"}, single]}

        return {"type": "object", "properties": {one.name: type_of(one) for one in fields}}

    def encode(self, value):
        return re.sub(r"2e\+18", "2" + "0" * 18, json.dumps(value, default=lambda time: time.isoformat())).encode()

    def decode(self, payload):
        def single(one, part):
            parse = {"date": date.fromisoformat, "timestamp": datetime.fromisoformat}.get(one.kind, lambda same_value: same_value)
            return struct_of(one.fields, part) if one.fields else parse(part)

        def struct_of(fields, document):
            return {one.name: [single(one, item) for item in document[one.name]] if one.is_list else single(one, document[one.name])
                    for one in fields}

        return struct_of(self.fields, json.loads(payload))


def all_fields(fields):
    return [inner for one in fields for inner in (one, *all_fields(one.fields))]


def count_values(value):
    if isinstance(value, (dict, list)):
        return sum(map(count_values, value.values() if isinstance(value, dict) else value))
    return value is not None


@dataclass
class Judge:
    versions: list
    second_columns: dict

    def holds(self, fields, decoded, row, path="", is_current=True):
        return isinstance(row, dict) and all(self.has_field(one, decoded[one.name], row, path, is_current) for one in fields)

    def has_field(self, one, value, row, path, is_current):
        newest = {other.number: other for other in all_fields(self.versions[-1])}
        is_current = is_current and one.number in newest
        if is_current:
            columns = [newest[one.number].name]
        else:
            # A new field with the name and the type of a dropped one continues its column, and takes it along when it is renamed.
            names = {one.name}
            for version in self.versions:
                names |= {other.name for other in all_fields(version) if other.number == one.number or other.alias in names}
            columns = [column for column in row if self.second_columns.get(path + column, column) in names]

        def agrees(item, cell, inner):
            return self.holds(one.fields, item, cell, inner, is_current) if one.fields else item == cell and isinstance(item, bool) == isinstance(cell, bool)

        return any(isinstance(cell := row.get(column), list) and len(cell) == len(value)
                   and all(map(agrees, value, cell, itertools.repeat(f"{path}{column}.element.")))
                   if one.is_list else agrees(value, row.get(column), f"{path}{column}.") for column in columns)


def send(topic, form, chance):
    """Sends each version for the first time in its order, and then all in any order. Returns the versions and the decoded records."""
    evolution = Evolution(chance, form.follows_renames)
    versions = [evolution.first()]
    for _ in range(3):
        versions.append(evolution.next(versions[-1]))
    codecs = [form(fields) for fields in versions]
    prefixes = [register(f"{topic}-value", form.kind, codec.schema) for codec in codecs]
    order = [*range(4), *(chance.randrange(4) for _ in range(8))]
    payloads = [codecs[version].encode(evolution.value(versions[version])) for version in order]
    create(topic)
    produce(topic, [prefixes[version] + payload for version, payload in zip(order, payloads)])
    return versions, [(versions[version], codecs[version].decode(payload)) for version, payload in zip(order, payloads)]


def random_evolutions():
    seed = int(os.environ.get("SEED", "1"))
    topics = {f"{form.kind.lower()}-{seed}-{n}": form for form in (Avro, Protobuf, Json) for n in range(int(os.environ.get("SCHEMAS", "4")))}
    sent = {topic: send(topic, form, random.Random(topic)) for topic, form in topics.items()}
    for topic, (versions, records) in sent.items():
        table = rows(topic, len(records))
        details = describe(topic)["details"]
        judge = Judge(versions, details["fields"])
        assert not details["fields"] or any("several columns" in notice for notice in details["notices"]), f"{topic} does not report {details}"
        for (fields, decoded), row in zip(records, table, strict=True):
            same(row.pop("_kafka")["error"], None, f"the error of {decoded} in {topic}")
            assert judge.holds(fields, decoded, row), f"{topic} has\n{row}\nfor\n{decoded}\nwith {details['fields']} and\n" + "\n".join(map(str, versions))
            same(count_values(row), count_values(decoded), f"the number of values for {decoded} in {topic}")
