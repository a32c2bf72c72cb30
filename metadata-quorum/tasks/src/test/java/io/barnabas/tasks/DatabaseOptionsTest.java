package io.barnabas.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

class DatabaseOptionsTest {

    @Test
    void theManifestDoesNotGrowWithTheNumberOfFlushes(@TempDir Path directory) throws Exception {
        // The manifest has the first and the last key of each table, so a long key stands for many flushes.
        byte[] key = new byte[50_000];
        try (Options options = DatabaseOptions.bounded(new Options()).setCreateIfMissing(true);
                RocksDB db = RocksDB.open(options, directory.toString())) {
            for (int i = 0; i < 25; i++) {
                db.put(key, new byte[1]);
                db.compactRange();
            }

            String manifest = Files.readString(directory.resolve("CURRENT")).strip();
            assertThat(Files.size(directory.resolve(manifest))).isLessThan(2 << 20);
        }
    }
}
