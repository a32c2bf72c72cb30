package io.barnabas.net.feature.table.shared;

/** A way in which a table can differ from what its readers expect. No text has anything of a record, so anyone may see it. */
public enum Notice {
    UNREAD_CHANGES(
            "may show deleted keys or old values, because it has missed changes; 'barnabas table rebuild %s' begins a new table"),
    RECHECKING("may show deleted keys until it has been compared with the log, because compaction has overtaken it"),
    UNCONFIRMED_REBUILD(
            "is not replaced, because its rebuild lacks some of its rows; 'barnabas table rebuild %s' confirms that"),
    EARLIER_RELEASE(
            "was made by release 0.4.0, and may have values in the wrong columns; 'barnabas table rebuild %s' corrects that"),
    SPLIT_FIELD(
            "has values of one field in several columns; for JSON, set table.columns and run 'barnabas table rebuild %s'"),
    FIELDS_WITHOUT_COLUMNS(
            "has fields that are only in a column _other; for JSON, set table.columns and run 'barnabas table rebuild %s'"),
    OMITTED_VALUES("has rows whose columns lack a value that may be valid; _kafka.error has the reasons"),
    AMBIGUOUS_AVRO(
            "has values that several versions of table.value.subject decode differently; send schema ids, or delete"
                    + " the unused versions permanently, and run 'barnabas table rebuild %s'"),
    UNAVAILABLE_VALUES(
            "has Debezium's placeholder instead of large values that an update has not changed; give the source table"
                    + " REPLICA IDENTITY FULL"),
    RECORDS_WITHOUT_KEY("leaves out records without a key"),
    MOVED_KEYS(
            "has had a key in several partitions or encodings, of which compaction keeps each; a rebuild can bring such a key back"
                    + " after its deletion, and 'barnabas table verify %s' can miss its row"),
    KEY_FORMS("has keys with different fields or encodings, which do not replace or delete each other");

    private final String text;

    Notice(String text) {
        this.text = text;
    }

    /** Returns the words that follow "the table". */
    public String text(String topic) {
        return text.replace("%s", topic);
    }
}
