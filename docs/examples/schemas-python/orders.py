"""Writes orders in two versions of a schema that refers to another, in each format, and reads them back.

The serializers register the schemas. The second version has its id in a header, and a third one is refused. At last a topic
that validates its records takes an order and refuses plain text.
"""

import os
from pathlib import Path

import confluent_kafka
from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

SERVERS = {"bootstrap.servers": os.environ["SERVERS"]}
SCHEMAS = Path(os.environ["SCHEMAS"])
OLD = [{"amount": i, "address": {"city": "Zürich"}} for i in range(1, 101)]
NEW = [{"amount": i, "address": {"city": "Kraków"}, "note": f"note {i}"} for i in range(101, 201)]

admin = AdminClient(SERVERS)
producer = Producer({**SERVERS, "enable.idempotence": True})


def registry():
    """Returns a client with an empty cache, so that a reader has to ask for what a writer registered."""
    return SchemaRegistryClient({"url": os.environ["REGISTRY"]})


def order_schema(version, schema_type, suffix, address_name):
    """Registers the address, and returns a schema of orders that refers to it."""
    subject = f"schemas-python-address.{suffix}"
    address = Schema((SCHEMAS / f"address.{suffix}").read_text("utf-8"), schema_type)
    registry().register_schema(subject, address)
    reference = SchemaReference(address_name, subject, registry().lookup_schema(subject, address).version)
    return Schema((SCHEMAS / f"order-{version}.{suffix}").read_text("utf-8"), schema_type, [reference])


def order_class(version):
    """Returns what protoc would generate. Each version has a pool of its own, since all are called shop.Order."""
    pool = descriptor_pool.DescriptorPool()
    compiled = Path(os.environ["WORK"], f"order-{version}.binpb").read_bytes()
    for file in descriptor_pb2.FileDescriptorSet.FromString(compiled).file:
        pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))


def avro_writer(version, conf):
    return AvroSerializer(registry(), order_schema(version, "AVRO", "avsc", "shop.Address"), conf=conf)


def avro_reader():
    return AvroDeserializer(registry(), order_schema("2", "AVRO", "avsc", "shop.Address"))


def json_writer(version, conf):
    return JSONSerializer(order_schema(version, "JSON", "json", "address.json"), registry(), conf=conf)


def json_reader():
    return JSONDeserializer(None, schema_registry_client=registry())


def protobuf_writer(version, conf):
    """The serializer registers the imported file by itself."""
    order_type = order_class(version)
    serializer = ProtobufSerializer(order_type, registry(), conf)
    return lambda order, context: serializer(order_type(**order), context)


def protobuf_reader():
    deserializer = ProtobufDeserializer(order_class("2"), schema_registry_client=registry())
    return lambda value, context: json_format.MessageToDict(deserializer(value, context))


def create(topic, config):
    admin.create_topics([NewTopic(topic, num_partitions=1, config=config)])[topic].result(60)


def send(topic, serializer, orders):
    """Returns the errors of the records that the cluster refused."""
    results = []
    for order in orders:
        context = SerializationContext(topic, MessageField.VALUE, [])
        value = serializer(order, context)
        producer.produce(topic, value, headers=context.headers, on_delivery=lambda error, _: results.append(error))
    assert producer.flush(60) == 0
    return [error for error in results if error is not None]


def receive(topic, count):
    consumer = Consumer({**SERVERS, "group.id": topic, "auto.offset.reset": "earliest"})
    consumer.assign([confluent_kafka.TopicPartition(topic, 0)])
    messages = consumer.consume(count, timeout=60)
    consumer.close()
    return messages


def evolve(name, writer, reader, defaults):
    topic = f"schemas-python-{name}"
    create(topic, {})
    assert not send(topic, writer("1", {}), OLD)
    assert not send(topic, writer("2", {"schema.id.serializer": header_schema_id_serializer}), NEW)
    try:
        send(topic, writer("incompatible", {}), [{**NEW[0], "amount": "many"}])
        raise AssertionError(f"{name}: an incompatible schema was registered")
    except SchemaRegistryError as error:
        assert error.http_status_code == 409, error
    assert registry().get_versions(f"{topic}-value") == [1, 2]
    assert len(registry().get_latest_version(f"{topic}-value").schema.references) == 1

    messages = receive(topic, len(OLD + NEW))
    assert [bool(message.headers()) for message in messages] == [False] * len(OLD) + [True] * len(NEW)
    read = reader()
    orders = [read(one.value(), SerializationContext(topic, MessageField.VALUE, one.headers())) for one in messages]
    assert orders == [{**order, **defaults} for order in OLD] + NEW, orders


def validation():
    topic = "schemas-python-validated"
    create(topic, {"confluent.value.schema.validation": "true"})
    assert not send(topic, avro_writer("1", {}), OLD)
    assert not send(topic, avro_writer("2", {"schema.id.serializer": header_schema_id_serializer}), NEW)
    [error] = send(topic, lambda text, _: text.encode(), ["no order"])
    assert error.code() == confluent_kafka.KafkaError.INVALID_RECORD, error


evolve("avro", avro_writer, avro_reader, {"note": ""})
evolve("protobuf", protobuf_writer, protobuf_reader, {})
evolve("json", json_writer, json_reader, {})
validation()
print(
    f"confluent-kafka-python, serializers|{confluent_kafka.__version__}|Avro, Protobuf and JSON Schema: registration, references, "
    "evolution, rejection of an incompatible change, ids in headers; a topic with validation"
)
