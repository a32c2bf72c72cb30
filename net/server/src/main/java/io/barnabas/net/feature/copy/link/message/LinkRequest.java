package io.barnabas.net.feature.copy.link.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.barnabas.net.admin.field.ReportJson;

/**
 * A request about links. Every request may be repeated.
 *
 * @param name the link's name; empty for a request about all links
 * @param body the arguments, whose type depends on the action; they may include a password
 */
public record LinkRequest(Action action, String name, JsonNode body) {

    /** The kinds of requests, each with the types of its body and of its answer. */
    public enum Action {
        /** No body; {@link LinkView.All}, without the mirror topics. */
        LIST(false, true),
        /** No body; {@link LinkView}, with the mirror topics. */
        DESCRIBE(false, true),
        /** {@code LinkStatus.Query}; {@code LinkStatus.All}. */
        STATUS(false, true),
        /** {@link LinkSpec}; {@link LinkChange}. */
        CREATE(true, false),
        /** {@link LinkSpec}; {@link LinkChange}. */
        UPDATE(true, false),
        /** No body; {@link LinkView}. */
        PAUSE(true, false),
        /** No body; {@link LinkView}. */
        RESUME(true, false),
        /** No body; {@link LinkView}. */
        CLEAR_GAPS(true, false),
        /** {@code FailoverOrder}; {@code FailoverReport}. */
        FAIL_OVER(true, false),
        /** {@code DrainOrder}; {@code DrainProgress}. */
        DRAIN(true, false),
        /** The id of a {@code DrainOrder}; {@code DrainProgress.Lookup}. */
        DRAIN_PROGRESS(false, false),
        /** {@code MirrorLeaders.Question}; {@code MirrorLeaders.Answer}. The node that fails over asks the others. */
        MIRROR_LEADERS(false, true),
        /** {@link ReverseMessages.Order}; {@link ReverseMessages.Plan}. For the old cluster. */
        REVERSE(true, false),
        /** No body; {@link ReverseMessages.Progress}. For the old cluster. */
        REVERSE_PROGRESS(false, false),
        /** {@link ReverseMessages.PointQuestion}; {@link ReverseMessages.Point}. One node asks a partition's leader. */
        TRUNCATION_POINT(true, true),
        /** The link's id; {@link LinkView.All}. For the new primary, after a reverse. */
        FORGET_FORK_OFFSETS(true, false),
        /** The link's id; {@link LinkView.All} with the remaining links. */
        DELETE(true, false),
        /** No body; {@link LinkView.All}. Begins a new history, as a failover does, before a whole cluster is restored. */
        BEGIN_RESTORE(true, false),
        /** {@link LinkSpec}; {@link SourceProbe}. One node asks another whether it reaches the source. */
        PROBE(true, true);

        private final boolean isOrder;
        private final boolean isLocal;

        Action(boolean isOrder, boolean isLocal) {
            this.isOrder = isOrder;
            this.isLocal = isLocal;
        }

        /** Whether it needs the permission to alter the cluster, and not only to describe it. */
        public boolean isOrder() {
            return isOrder;
        }

        /** Whether the node that gets the request answers it, and not the leader of the metadata quorum. */
        public boolean isLocal() {
            return isLocal;
        }
    }

    public static LinkRequest of(Action action, String name) {
        return new LinkRequest(action, name, NullNode.getInstance());
    }

    public static LinkRequest of(Action action, String name, Object body) {
        return new LinkRequest(action, name, LinkMessages.tree(body));
    }

    /** @throws LinkException when the body is missing or of another type */
    public <T> T body(Class<T> type) {
        return LinkMessages.value(body, type);
    }

    /** Leaves out the body. */
    @Override
    public String toString() {
        return ("link " + ReportJson.label(action) + " " + name).strip();
    }
}
