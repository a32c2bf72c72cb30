package io.barnabas.net.admin.field;

/** The tagged fields (KIP-482) that links add to Kafka's requests. All hold texts. Apache Kafka ignores them. */
public final class LinkTags {

    /** In OffsetCommit from another node: the id of the link that mirrors these offsets. */
    public static final int COMMIT_LINK_ID = 10_000;

    /** In such an OffsetCommit: present when the offsets are the start offsets of a share group. */
    public static final int COMMIT_IS_SHARE = 10_001;

    /** In DescribeUserScramCredentials: the id of the standby cluster that asks. */
    public static final int USERS_STANDBY_ID = 10_000;

    /**
     * In its response: the items that links of the answering cluster have brought from the standby, as a JSON array of {@link
     * BroughtItems}.
     */
    public static final int USERS_BROUGHT_ITEMS = 10_000;

    /** In a credential of its response: the stored credential. Only users who may alter the cluster get it. */
    public static final int USERS_CREDENTIAL = 10_000;

    /** In Metadata: present to ask which topics were never recovered. In its response: their names, a line for each. */
    public static final int METADATA_INTACT = 10_000;

    /** In Metadata: present to ask whether the settings await confirmation after a recovery. In its response: present if so. */
    public static final int METADATA_UNCONFIRMED = 10_001;

    private LinkTags() {}
}
