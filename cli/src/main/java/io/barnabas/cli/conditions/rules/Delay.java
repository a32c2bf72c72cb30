package io.barnabas.cli.conditions.rules;

import java.time.Duration;

/** A fault that delays all packets, also those of clients, with jitter, and drops some. */
public record Delay(Duration roundTrip, int lossPercent) {}
