# Three nodes. The console is at http://localhost:9090, the schema registry at port 8081;
# clients use localhost:19092,localhost:29092,localhost:39092.
x-node: &node
  image: barnabas
  restart: unless-stopped
x-settings: &settings
  CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@node1:9093,2@node2:9093,3@node3:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
services:
  node1:
    <<: *node
    ports: ["8081:8081", "9090:9090", "19092:19092"]
    volumes: ["data1:/var/lib/barnabas"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: INSIDE://node1:9092,OUTSIDE://localhost:19092
  node2:
    <<: *node
    ports: ["29092:29092"]
    volumes: ["data2:/var/lib/barnabas"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:29092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: INSIDE://node2:9092,OUTSIDE://localhost:29092
  node3:
    <<: *node
    ports: ["39092:39092"]
    volumes: ["data3:/var/lib/barnabas"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:39092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: INSIDE://node3:9092,OUTSIDE://localhost:39092
volumes:
  data1:
  data2:
  data3:
