/**
 * The clients that use a cluster during faults. {@link io.barnabas.chaos.run.load.KafkaClients} creates them, and
 * {@link io.barnabas.chaos.run.load.Workers} runs and restarts them. Those of scenarios, which
 * {@link io.barnabas.chaos.run.load.Workloads} lists, record every call and response. Those in {@code facts} record the
 * fate of each record.
 */
@NullMarked
package io.barnabas.chaos.run.load;

import org.jspecify.annotations.NullMarked;
