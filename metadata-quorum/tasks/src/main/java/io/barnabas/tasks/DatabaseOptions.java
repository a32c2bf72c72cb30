package io.barnabas.tasks;

import org.rocksdb.DBOptionsInterface;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableDBOptionsInterface;

/** The options that all RocksDB databases of a node share. They limit the files that RocksDB lets grow with uptime. */
public final class DatabaseOptions {

    /** Each flush adds to the manifest, and each checkpoint copies it. RocksDB's own limit is 1 GiB. */
    private static final long MANIFEST_BYTES = 1 << 20;

    private static final long INFO_LOG_BYTES = 1 << 20;

    /** Without a limit, one rarely written column family keeps all write-ahead logs. */
    private static final long WRITE_AHEAD_LOG_BYTES = 16 << 20;

    private DatabaseOptions() {}

    /** Sets the shared options, and returns its argument. */
    public static <T extends DBOptionsInterface<T> & MutableDBOptionsInterface<T>> T bounded(T options) {
        return options.setMaxManifestFileSize(MANIFEST_BYTES)
                .setMaxTotalWalSize(WRITE_AHEAD_LOG_BYTES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(INFO_LOG_BYTES)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }
}
