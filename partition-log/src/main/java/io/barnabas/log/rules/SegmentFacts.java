package io.barnabas.log.rules;

/**
 * The facts of a segment by which retention and compaction decide.
 *
 * @param baseOffset the offset by which its file is named
 * @param nextOffset offset after its last record
 * @param sizeInBytes bytes of its batches
 * @param newestMs the time of its newest record: the timestamp, or for a record without one the time of its append
 * @param firstAppendMs when its first batch was written, by this node's clock, in milliseconds since 1970
 */
public record SegmentFacts(long baseOffset, long nextOffset, long sizeInBytes, long newestMs, long firstAppendMs) {}
