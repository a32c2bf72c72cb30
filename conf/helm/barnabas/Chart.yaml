apiVersion: v2
name: barnabas
description: A cluster of Barnabas, a Kafka-compatible distributed log
type: application
# Both are the revision of pom.xml.
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.25.0-0"
