package io.barnabas.metadata.rules.identity;

import java.util.stream.Stream;

/** The files of a {@link NodeIdentity}. {@code docs/reference/formats.md} describes their contents. */
public enum IdentityFile {
    META("meta.properties", Scope.NODE),
    JOIN("metadata-join", Scope.NODE),
    PEERS("metadata-peers", Scope.NODE),
    REJOIN_UNFINISHED("rejoin-unfinished", Scope.NODE),
    REJOINED_FROM("rejoined-from", Scope.NODE),
    MEMBERSHIP("metadata-membership", Scope.HISTORY),
    DUPLICATE("metadata-duplicate", Scope.HISTORY),
    GIVEN_UP("given-up-history", Scope.HISTORY),
    RECOVERY_PENDING("recovery-pending", Scope.HISTORY),
    RECOVERY_EPOCH("recovery-epoch", Scope.HISTORY),
    FOUNDING_ID("founding-id", Scope.LOG),
    VOTER_PROGRESS("voter-progress", Scope.LOG);

    /** The lifetime of a file. */
    public enum Scope {
        /** It stays when the node leaves its history. */
        NODE,
        /** A rejoin sets it aside. */
        HISTORY,
        /** It is in the Raft storage, and is copied and lost with it. */
        LOG
    }

    private final String fileName;
    private final Scope scope;

    IdentityFile(String fileName, Scope scope) {
        this.fileName = fileName;
        this.scope = scope;
    }

    public String fileName() {
        return fileName;
    }

    public static Stream<String> namesIn(Scope scope) {
        return Stream.of(values()).filter(file -> file.scope == scope).map(IdentityFile::fileName);
    }
}
