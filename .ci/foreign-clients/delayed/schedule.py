"""Schedules one record for the topic "reminders", and another that it cancels.

    schedule.py SERVERS DUE

DUE is in milliseconds since 1970.
"""
import sys
from datetime import datetime, timedelta, timezone

from confluent_kafka import Producer

SERVERS, DUE = sys.argv[1], int(sys.argv[2])
TOPIC = "later.reminders"

results = []
producer = Producer({"bootstrap.servers": SERVERS, "enable.idempotence": True, "on_delivery": lambda error, _: results.append(error)})
due = datetime(1970, 1, 1, tzinfo=timezone.utc) + timedelta(milliseconds=DUE)

producer.produce(TOPIC, key="python", value="never", headers={"barnabas.deliver.after": "15m"})
producer.produce(TOPIC, key="python", headers={"barnabas.deliver.cancel": "true"})
producer.produce(TOPIC, key="python", value="kept", headers={"barnabas.deliver.at": due.isoformat(), "from": "python"})
producer.flush(60)
if results != [None] * 3:
    sys.exit(f"Python could not schedule: {results}")
