package io.barnabas.net.admin.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/**
 * The users, ACLs, quotas and groups that a link has brought from its source. A link in the opposite direction takes them over
 * after a failover, and otherwise does not mirror them back.
 *
 * @param items their keys
 */
public record BroughtItems(String linkId, boolean isFailedOver, Set<String> items) {

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    public static String toJson(List<BroughtItems> links) {
        try {
            return JSON.writeValueAsString(links);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static List<BroughtItems> fromJson(String text) throws JsonProcessingException {
        return List.of(JSON.readValue(text, BroughtItems[].class));
    }
}
