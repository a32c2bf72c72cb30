package io.barnabas.log.rules;

import io.barnabas.log.rules.codec.UnreadableRecordsException;

/** Reads the records of a client's batch while the batch is checked, so that they are decompressed only once. */
@FunctionalInterface
public interface RecordInspector {
    RecordInspector NONE = record -> {};

    /**
     * Reads what it needs of a record, beginning with the key. A batch may be checked more than once; each check begins with
     * the record of index 0.
     */
    void inspect(RecordStream record) throws UnreadableRecordsException;
}
