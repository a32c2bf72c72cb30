package io.barnabas.cli.local;

import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.TriggeringPolicy;
import ch.qos.logback.core.rolling.helper.CompressionMode;
import ch.qos.logback.core.util.FileSize;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Keeps a background node's log short, as logrotate's {@code copytruncate} does: copies what the file holds and empties
 * it. The file stays the same one. What the virtual machine itself prints, such as the reason why it ends, goes there
 * through a descriptor that is open since the process began, and would follow a renamed file out of sight.
 *
 * <p>{@code conf/logback.xml} names this class.
 *
 * @param <E> what is logged
 */
public final class CopyTruncatePolicy<E> extends RollingPolicyBase implements TriggeringPolicy<E> {

    private FileSize maxFileSize = FileSize.valueOf("20MB");
    private int maxCopies = 5;

    /** Sets the size above which the file is copied and emptied. */
    public void setMaxFileSize(FileSize size) {
        maxFileSize = size;
    }

    /** Sets how many copies are kept, {@code .1} the newest. */
    public void setMaxCopies(int copies) {
        maxCopies = copies;
    }

    @Override
    public boolean isTriggeringEvent(File file, E event) {
        return file.length() > maxFileSize.getSize();
    }

    @Override
    public void rollover() {
        Path file = Path.of(getActiveFileName());
        try {
            for (int number = maxCopies - 1; number > 0; number--) {
                if (Files.exists(copy(file, number))) {
                    Files.move(copy(file, number), copy(file, number + 1), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            Files.copy(file, copy(file, 1), StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel emptied = FileChannel.open(file, StandardOpenOption.WRITE)) {
                emptied.truncate(0);
            }
        } catch (IOException e) {
            throw new RolloverFailure("cannot copy and truncate " + file, e);
        }
    }

    private static Path copy(Path file, int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    @Override
    public String getActiveFileName() {
        return getParentsRawFileProperty();
    }

    @Override
    public CompressionMode getCompressionMode() {
        return CompressionMode.NONE;
    }
}
