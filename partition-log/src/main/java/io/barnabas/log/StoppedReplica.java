package io.barnabas.log;

import java.util.Optional;
import java.util.UUID;

/**
 * A replica of a deleted topic, which stays on its disk and can run again.
 *
 * @param failure why it may lack records that it had; empty if it is intact
 */
public record StoppedReplica(UUID partitionId, long incarnation, long sizeInBytes, Optional<String> failure) {}
