package io.barnabas.net.link.failover.rules;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The request for a drain, which the command repeats until the drain has ended. A node that does not know the id begins the
 * drain, so it goes on after the loss of a node. A drain whose requests stop is given up.
 *
 * @param id drawn by the command
 * @param timeoutMs the time that is left
 * @param compareLast the number of offsets at the end of each partition whose records are compared; null for all
 */
public record DrainOrder(UUID id, long timeoutMs, @Nullable Long compareLast, boolean isDryRun) {}
