package io.barnabas.metadata.rules.limit;

/** A kind of state that clients accumulate, and its share of the heap. Nodes exchange the ordinals, so new kinds go last. */
public enum StateLimit {
    /** The sum of the other kinds, which must leave room for requests and caches. */
    ALL("topics, groups and all other entries", 50, "Delete unused topics, groups or schemas"),
    TOPICS("topics and partitions", 30, "Delete unused topics"),
    ACCESS("ACLs, users and quotas", 4, "Delete unused ACLs, users or quotas"),
    SETTINGS("settings of groups and client metrics", 1, "Delete the settings of unused groups and subscriptions"),
    GROUPS("groups", 12.5, "Delete unused groups or restart with a lower offsets.retention.minutes"),
    MEMBERS("group members", 6, "Stop unused consumers"),
    SHARED_PARTITIONS("partitions of share groups", 2, "Delete unused share groups"),
    TRANSACTIONAL_IDS(
            "transactional ids",
            14.5,
            "Reuse transactional ids or restart with a lower transactional.id.expiration.ms"),
    SCHEMAS("schemas", 12.5, "Delete unused schemas permanently"),
    OPEN_TRANSACTIONS("partitions and groups of open transactions", 4, "End large open transactions");

    private final String noun;
    private final double percent;
    private final String remedy;

    StateLimit(String noun, double percent, String remedy) {
        this.noun = noun;
        this.percent = percent;
        this.remedy = remedy;
    }

    /** The name of the entries, in the plural. */
    public String noun() {
        return noun;
    }

    /** Returns the limit on a node with this heap. */
    public long bytes(long heapBytes) {
        return (long) (heapBytes * percent / 100);
    }

    /** What an operator can do to make room. */
    public String advice() {
        return remedy + ", or raise -Xmx in conf/jvm.options on all nodes that have the smallest heap";
    }
}
