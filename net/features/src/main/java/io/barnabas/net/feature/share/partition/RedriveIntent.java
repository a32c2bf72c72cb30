package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.share.RedriveBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A batch of a redrive that may have been written, and that its progress may lack. The metadata stores it as a setting of a
 * node that cannot exist, which clients cannot change, and which earlier releases keep and ignore.
 *
 * @param fromOffset the destination's end before the write
 */
record RedriveIntent(long producerId, UUID topicId, UUID destinationId, long fromOffset, RedriveBatch.Letters letters) {

    private static final ConfigResource RESOURCE = new ConfigResource.Node(-160);

    static List<RedriveIntent> all(MetadataImage image) throws IOException {
        List<RedriveIntent> all = new ArrayList<>();
        for (String json : image.configs().getOrDefault(RESOURCE, Map.of()).values()) {
            all.add(ReportJson.read(json, RedriveIntent.class));
        }
        return all;
    }

    MetadataCommand store() {
        return new MetadataCommand.AlterConfigs(
                RESOURCE, Map.of(Long.toString(producerId), ReportJson.write(this)), List.of());
    }

    MetadataCommand remove() {
        return new MetadataCommand.AlterConfigs(RESOURCE, Map.of(), List.of(Long.toString(producerId)));
    }
}
