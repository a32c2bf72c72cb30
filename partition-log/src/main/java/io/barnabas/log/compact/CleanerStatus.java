package io.barnabas.log.compact;

/** The numbers of finished and of failed cleanings since a node's log cleaner was started. */
public record CleanerStatus(long cleanings, long failures) {}
