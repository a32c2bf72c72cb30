package io.barnabas.log.segment;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A failure of the disk that names the file, as the exceptions of a channel do not. */
public final class DiskFault extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean loss;

    private DiskFault(String message, IOException cause, boolean loss) {
        super(message, cause);
        this.loss = loss;
    }

    /** Whether written bytes may be lost although the system goes on to show them, as after a failed sync. */
    public boolean isLoss() {
        return loss;
    }

    /** Whether a failure has lost nothing, so that a sync may be repeated: a file could not be opened, for example. */
    public static boolean isHarmless(Throwable e) {
        return e instanceof DiskFault fault && !fault.loss;
    }

    /** Returns a readable reason for a failure: the message of a file's exception is often a path and nothing else. */
    public static String reasonOf(Throwable e) {
        return switch (e) {
            case NoSuchFileException missing -> missing.getFile() + " is missing";
            case AccessDeniedException denied -> denied.getFile() + " may not be read or written by this user";
            case FileSystemException file
            when file.getReason() == null ->
                file.getFile() + ": " + file.getClass().getSimpleName();
            default -> e.getMessage() == null ? e.toString() : e.getMessage();
        };
    }

    /** Returns {@code e} with the name of the file. */
    static IOException of(Path file, IOException e) {
        return of(file, e, false);
    }

    /** As {@link #ofSync}, for a directory. One that is there and could not be opened was not synced, and has lost nothing. */
    static IOException ofDirectorySync(Path directory, IOException e) {
        return of(directory, e, !(e instanceof FileSystemException) || e instanceof NoSuchFileException);
    }

    /** Returns {@code e}, from a sync of {@code file}, with the name of the file. */
    static IOException ofSync(Path file, IOException e) {
        return of(file, e, true);
    }

    private static IOException of(Path file, IOException e, boolean loss) {
        if (e instanceof ClosedChannelException || e instanceof DiskFault || e instanceof CorruptLogException) {
            return e;
        }
        return new DiskFault(file + ": " + reasonOf(e), e, loss);
    }
}
