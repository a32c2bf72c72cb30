package io.barnabas.cli.apply.rules;

/**
 * The order of changes. No stage deletes records that the file keeps, or takes away something that a later stage needs, so a run
 * may end after any of them.
 */
public enum Stage {
    /** Before topics, which may give up a setting of their own for a new default. */
    DEFAULTS,
    /** Before topics, which may refuse records without a schema. */
    SCHEMAS,
    NEW_TOPICS,
    PARTITIONS,
    /** Before a higher {@code min.insync.replicas}, which would need all of the fewer replicas meanwhile. */
    MORE_REPLICAS,
    SETTINGS,
    /** After topics have got the settings of their own that protect them. */
    LOWER_DEFAULTS,
    /** The settings of topics that would lose records under the former default of the cleanup policy. */
    INHERITED_SETTINGS,
    /** After a lower {@code min.insync.replicas}. */
    FEWER_REPLICAS,
    DELETED_TOPICS,
    /** Deletes versions, and then sets read-only modes. */
    SCHEMA_CLEANUP,
    /** After the topics, which a space leaves as they are. Deleted spaces go first, since they may overlap new ones. */
    DELETED_SPACES,
    SPACES,
    /** Takes owners, defaults and limits from spaces that stay. */
    REDUCED_SPACES,
    /** The remaining stages may restrict the user who applies the file. */
    QUOTAS,
    ALLOWING_ACLS,
    DENYING_ACLS,
    REMOVED_ACLS,
    CONNECTION_LIMITS
}
