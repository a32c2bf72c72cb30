package io.barnabas.metadata;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** Finds damage in the files of a {@link GroupStore}. RocksDB opens them without reading their blocks. */
final class GroupFiles {

    static final String TABLE_SUFFIX = ".sst";

    static {
        RocksDB.loadLibrary();
    }

    private GroupFiles() {}

    /**
     * Verifies the checksums of the tables among some files. It passes over one that cannot be read, since a snapshot may be deleted
     * meanwhile.
     *
     * @param storage the Raft storage
     */
    static void verify(List<Path> files, Path storage) throws DamagedMetadataException {
        for (Path file : files) {
            if (file.toString().endsWith(TABLE_SUFFIX)) {
                try (Options options = new Options();
                        SstFileReader table = new SstFileReader(options)) {
                    table.open(file.toString());
                    table.verifyChecksum();
                } catch (RocksDBException e) {
                    if (isDamage(e)) {
                        throw new DamagedMetadataException(file, String.valueOf(e.getMessage()), storage, e);
                    }
                }
            }
        }
    }

    static boolean isDamage(@Nullable Throwable failure) {
        return failure instanceof RocksDBException e
                && e.getStatus() != null
                && e.getStatus().getCode() == Status.Code.Corruption;
    }
}
