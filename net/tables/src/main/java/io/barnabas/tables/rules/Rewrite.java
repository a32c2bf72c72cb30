package io.barnabas.tables.rules;

import java.util.List;

/** The replacement of some data files. Each leaves out the rows that are deleted, expired or erased. */
public sealed interface Rewrite {
    /** Each run that is merged has a row group in the heap. */
    int MAX_RUNS = 8;

    List<FileFacts> files();

    /** Drops files without reading them. */
    record Drop(List<FileFacts> files) implements Rewrite {}

    /** Writes a file again in its order. */
    record Copy(FileFacts file) implements Rewrite {
        @Override
        public List<FileFacts> files() {
            return List.of(file);
        }
    }

    /** Sorts rows by day and key. */
    record Sort(List<FileFacts> files) implements Rewrite {}

    /** Makes one run of several, each of which is sorted by key or has no keys. */
    record Merge(List<List<FileFacts>> runs) implements Rewrite {
        @Override
        public List<FileFacts> files() {
            return runs.stream().flatMap(List::stream).toList();
        }
    }
}
