package io.barnabas.net.admin.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The facts about its setup that only a node itself knows.
 *
 * @param fileLimit why the limit of open files is too low, with the fix; empty when it is high enough
 * @param openListeners a clause for each port that other machines can use without authentication or encryption
 * @param certificates a sentence for each certificate that must be renewed
 * @param clockAheadMs by how much the clocks of other nodes are ahead, as far as they were measured
 * @param defaults the values in force of the settings that the check needs
 * @param tokenRisks the result of {@code TokenRisks}; release 0.3.0 sends none
 */
public record NodeSetup(
        long heapBytes,
        String fileLimit,
        List<String> openListeners,
        List<String> certificates,
        Map<Integer, Long> clockAheadMs,
        Defaults defaults,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ProductionReport.Objection> tokenRisks) {

    public NodeSetup {
        tokenRisks = Objects.requireNonNullElse(tokenRisks, List.of());
    }

    /** @param syncs whether {@code log.flush} is {@code sync} */
    @SuppressWarnings("InvalidParam") // The comment names a setting.
    public record Defaults(int replicationFactor, int minInsyncReplicas, boolean syncs) {}
}
