package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;

/**
 * A truncation of a partition's committed records. It stays in the metadata, since a replica may be away for any time.
 *
 * @param generation the generation of {@link PartitionMembers} that began with it
 * @param offset each replica removes from here on what it has from earlier generations
 */
public record Truncation(@Tag(1) long generation, @Tag(2) long offset) {}
