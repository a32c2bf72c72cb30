package io.barnabas.tables;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import io.barnabas.tables.rules.ErasedRecords;
import io.barnabas.tables.rules.FileFacts;
import io.barnabas.tables.rules.Rewrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes the erased records out of a table's files. Each step stores how far it has come, and no file is merged meanwhile. */
record Erasure(ConversionContext context, TableVersion table, ErasedRecords erased) {

    /** Returns whether the present snapshot has no erased row. Otherwise it has to be called again. */
    boolean rewrite() throws IOException {
        TableState.Forgotten before = table.state().forgotten();
        requireListed(table.state(), erased);
        if (before.erasure() == erased.number()) {
            return true;
        }
        // New files have no erased row, so an erasure that has begun is finished before the next one begins.
        int number = before.nextErasure() > before.erasure() ? before.nextErasure() : erased.number();
        Rewriter rewriter = new Rewriter(context, table, new Rewriter.Omissions(erased, 0, Long.MIN_VALUE));
        SortedMap<String, FileFacts> files = new TreeMap<>();
        rewriter.files().forEach(file -> files.put(file.name().toString(), file));
        long deadlineNs = System.nanoTime() + Merger.MAX_TIME.toNanos();
        String checked = "";
        for (Map.Entry<String, FileFacts> file :
                files.tailMap(before.checkedFile() + "\0").entrySet()) {
            if (rewriter.hasErasedRow(file.getValue())) {
                rewriter.run(new Rewrite.Copy(file.getValue()));
            }
            if (System.nanoTime() - deadlineNs > 0) {
                checked = file.getKey();
                break;
            }
        }
        TableState.Forgotten after = new TableState.Forgotten(
                before.expiredBeforeMs(), checked.isEmpty() ? number : before.erasure(), number, checked);
        table.publish(rewriter.apply().orElse(table.state()).with(next -> next.forgotten = after));
        return after.erasure() == erased.number();
    }

    /** Fails if a table knows of an erasure that the remote storage does not list. A conversion might bring its rows back. */
    static void requireListed(TableState table, ErasedRecords erased) throws IOException {
        if (table.forgotten().nextErasure() > erased.number()) {
            throw lost(table.topic());
        }
    }

    private static IOException lost(String topic) {
        return new IOException(
                ConverterMessages.ERASED + topic + " at storage.url is missing or outdated; restore it, or repeat each"
                        + " 'barnabas table erase " + topic + "'");
    }

    /** Carries out all erasures in all builds of a topic, until no file has their rows. */
    static Outcome finishAll(ConversionContext context) throws IOException {
        List<TableVersion> tables = openAll(context);
        ErasedRecords erased = context.erased();
        if (erased.number() == 0) {
            throw lost(context.topic());
        }
        for (TableVersion table : tables) {
            if (!new Erasure(context, table, erased).rewrite()) {
                return new Outcome("", false, true, 0, null, 0, Set.of(), null, null);
            }
        }
        for (TableVersion table : tables) {
            new Sweeper(context, table).runAtOnce();
        }
        return Outcome.of(null, null);
    }

    /** Opens all builds that can have rows, and fails if one cannot be read. */
    static List<TableVersion> openAll(ConversionContext context) throws IOException {
        List<TableVersion> tables = new ArrayList<>();
        for (StoredBuild build : context.tables().builds(context.topic())) {
            String name = build.topic() + "@" + build.number();
            try {
                if (build.hint().equals(TableStore.DELETING)) {
                    throw new IOException("its deletion is not finished");
                } else if (!build.hint().equals(TableStore.REQUESTED)) {
                    tables.add(TableVersion.read(context, build));
                }
            } catch (IOException e) {
                throw new IOException(
                        "table " + name + " cannot be read, so only 'barnabas table delete " + name
                                + "' would remove its rows: " + Causes.message(e),
                        e);
            }
        }
        return tables;
    }
}
