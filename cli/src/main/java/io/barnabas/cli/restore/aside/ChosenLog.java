package io.barnabas.cli.restore.aside;

import io.barnabas.cli.aside.SetAsideClient;
import io.barnabas.cli.restore.aside.rules.RestorableLog;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SetAsideMessages.Batches;
import io.barnabas.net.admin.message.SetAsideMessages.Contents;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import io.barnabas.net.admin.message.SetAsideMessages.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The log from which a partition is restored. Logs are never mixed, because they may have different histories.
 *
 * @param missing a sentence for each part of the partition's logs that is not restored
 */
record ChosenLog(Log log, RestorableLog records, List<String> missing) {

    /**
     * Reads the logs of one partition, and chooses the first with the most records.
     *
     * @param progress is given the size of each part that is read
     */
    static ChosenLog among(List<Log> logs, SetAsideClient client, LongConsumer progress) {
        List<RestorableLog> all =
                logs.stream().map(log -> read(log, client, progress)).toList();
        RestorableLog best = Collections.max(
                all,
                Comparator.comparingLong(RestorableLog::records)
                        .thenComparingInt(one -> -one.gaps().size()));
        int chosen = all.indexOf(best);
        List<String> missing =
                new ArrayList<>(best.gaps().stream().map(Object::toString).toList());
        for (int i = 0; i < all.size(); i++) {
            if (i != chosen) {
                String options =
                        "--node " + logs.get(i).node() + " --id " + logs.get(i).id();
                best.firstMissingOf(all.get(i))
                        .ifPresent(offset -> missing.add("another log has other records, first at offset " + offset
                                + "; restore it under another name with " + options));
                all.get(i).gaps().stream()
                        .filter(gap ->
                                gap.from() >= best.endOffset() && !best.gaps().contains(gap))
                        .forEach(gap -> missing.add(gap + " (" + options + ")"));
            }
        }
        return new ChosenLog(logs.get(chosen), best, missing);
    }

    private static RestorableLog read(Log log, SetAsideClient client, LongConsumer progress) {
        List<String> id = List.of(log.id());
        Contents contents = client.ask(log.node(), AdminApis.SET_ASIDE_DESCRIBE, Query.of(id));
        return new RestorableLog(contents, (file, position) -> {
            Batches part = client.ask(log.node(), AdminApis.SET_ASIDE_READ, new Query(id, file, position));
            progress.accept(part.batches().remaining());
            return part;
        });
    }

    Map<String, Object> row() {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", log.partition());
        row.put("start", records.startOffset());
        row.put("end", records.endOffset());
        row.put("records", records.records());
        row.put("node", log.node());
        row.put("id", log.id());
        return row;
    }
}
