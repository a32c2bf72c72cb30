package io.barnabas.net.admin.message.link;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The request for a drain. The command then asks for the progress by the id, and the drain is given up when it stops asking. It
 * repeats the order to a new leader of the quorum, so the drain goes on after the loss of a node.
 *
 * @param id drawn by the command
 * @param timeoutMs the time that is left
 * @param compareLast the number of offsets at the end of each partition whose records are compared; null for all
 */
public record DrainOrder(UUID id, long timeoutMs, @Nullable Long compareLast, boolean dryRun) {}
