/**
 * The floor: a yardstick, not a broker. It does the least that three JVMs must do to acknowledge a Kafka batch once two of
 * them have synced it. It has one leader and one file for each topic, and no elections, index or recovery.
 *
 * <p>{@code FloorBroker} speaks the Kafka protocol, {@code FloorTopic} assigns offsets and serves a consumer, and
 * {@code ReplicatedFile} writes to the leader's disk and to each {@code FloorFollower}. Without files the same broker shows
 * how fast a producer can send.
 */
@NullMarked
package io.barnabas.cli.bench.floor;

import org.jspecify.annotations.NullMarked;
