package io.barnabas.net.broker.objectstore;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of the metadata backup on the quorum's leader, which writes it.
 *
 * @param writtenMs the time of the last backup that this leader wrote; empty before its first
 * @param failure why its last attempt to write or to purge failed; empty when both succeeded
 * @param kept the directories that no topic uses, and that may have the last copy of records
 */
public record BackupStatus(OptionalLong writtenMs, Optional<String> failure, List<String> kept) {}
