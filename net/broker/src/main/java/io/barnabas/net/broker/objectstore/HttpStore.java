package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The part that the stores of all clouds share: downloads that resume, lists in pages, and the limits of both. */
abstract class HttpStore implements ObjectStore {
    /** The attempts of a request. Few, since callers try again too. */
    static final int ATTEMPTS = 3;

    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);
    static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

    /** The most entries of one directory that are held in the heap. */
    private static final int MAX_LISTED = 1_000_000;

    /** The most entries that a listing passes to its filter: twice as many as a manifest can list. */
    private static final int MAX_SEEN = 4_000_000;

    interface Work<T> {
        T run() throws IOException;
    }

    record Range(long position, long length) {
        String header() {
            return "bytes=" + position + "-" + (position + length - 1);
        }
    }

    /**
     * A part of a directory's listing.
     *
     * @param entries with whole keys as their names
     * @param next the token of the next page; null or empty for the last. A page without entries need not be the last.
     */
    record Page(List<Listed> entries, @Nullable String next) {}

    /** Returns the token of the next page, or null after the last. Pages count as progress, so they must advance. */
    static @Nullable String nextToken(@Nullable String sent, @Nullable String received) throws IOException {
        if (received == null || received.isEmpty()) {
            return null;
        }
        if (received.equals(sent)) {
            throw new IOException("the server returns the same page of a list again and again");
        }
        return received;
    }

    /** Starts a download; empty only when the bucket exists and the object does not. */
    abstract Optional<ResponseBody> open(String key, @Nullable Range range) throws IOException;

    /** @param after a name in the directory, up to which the server may leave out the entries; may be empty */
    abstract Page page(String directory, String after, @Nullable String token) throws IOException;

    abstract void deleteIfExists(String key) throws IOException;

    /** Returns the version that a response has, or fails if it has none. */
    abstract String version(@Nullable String header) throws IOException;

    /** Translates a failure into a message that names the bucket and the cause. */
    abstract IOException explained(Exception e);

    final <T> T explaining(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (ArchivedObjectException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw explained(e);
        }
    }

    @Override
    public final Optional<Versioned> get(String key) throws IOException {
        return download(key, () -> null, body -> {
            Long size = body.headers().length();
            // Without a length the body is chunked, and the HTTP client notices when its end is missing.
            byte[] bytes = size == null
                    ? body.readNBytes(Transfers.MAX_SMALL_OBJECT + 1)
                    : Transfers.readSmall(key, body, size);
            Transfers.requireSmall(key, bytes.length);
            return new Versioned(ByteBuffer.wrap(bytes), version(body.headers().version()));
        });
    }

    /** A download that is cut off goes on where it was, since objects never change. */
    @Override
    public final void read(String key, long position, long length, OutputStream into) throws IOException {
        Counting done = new Counting(into);
        // HTTP has no empty range.
        Supplier<@Nullable Range> rest =
                () -> length == 0 ? null : new Range(position + done.bytes, length - done.bytes);
        Optional<Long> read = download(key, rest, body -> {
            long from = position + done.bytes;
            String sent = body.headers().contentRange();
            if (length > 0 && !(sent == null ? from == 0 : sent.startsWith("bytes " + from + "-"))) {
                throw new IOException("the server ignored the requested byte range of " + key);
            }
            Transfers.copy(key, body, length - done.bytes, done);
            return length;
        });
        if (read.isEmpty()) {
            throw new NoSuchFileException(key, null, "no such object");
        }
    }

    private interface BodyReader<T> {
        T read(ResponseBody body) throws IOException;
    }

    /** Reads an object's body; empty when there is no such object. The retries of a request end with the headers. */
    private <T> Optional<T> download(String key, Supplier<@Nullable Range> range, BodyReader<T> reader)
            throws IOException {
        return explaining(() -> {
            for (int attempt = 1; ; attempt++) {
                Optional<ResponseBody> opened = open(key, range.get());
                if (opened.isEmpty()) {
                    return Optional.empty();
                }
                try (ResponseBody body = opened.get()) {
                    T result = reader.read(body);
                    body.finish();
                    return Optional.of(result);
                } catch (EOFException e) {
                    if (attempt == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        });
    }

    @Override
    public final List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public final List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return explaining(() -> {
            List<Listed> listed = new ArrayList<>();
            String token = null;
            for (int seen = 0; listed.size() <= MAX_LISTED && seen <= MAX_SEEN; seen++) {
                Page page = page(directory, name, token);
                onProgress.run();
                for (Listed found : page.entries()) {
                    Listed entry =
                            new Listed(found.name().substring(directory.length()), found.size(), found.mayBeArchived());
                    // This also drops the object with the folder's name, by which consoles show an empty folder.
                    if (entry.name().compareTo(name) > 0 && filter.test(entry)) {
                        listed.add(entry);
                    }
                }
                seen += page.entries().size();
                token = nextToken(token, page.next());
                if (token == null) {
                    return listed;
                }
            }
            throw new IOException("'" + directory + "' has more than " + MAX_LISTED + " entries");
        });
    }

    /** Deletes one by one: servers disagree about the checksum of a bulk deletion, and some have none. */
    @Override
    public void delete(Collection<String> keys) throws IOException {
        explaining(() -> {
            for (String key : keys) {
                deleteIfExists(key);
            }
            return keys;
        });
    }

    /** A stream that counts what is written to it. */
    private static final class Counting extends OutputStream {
        private final OutputStream into;
        long bytes;

        Counting(OutputStream into) {
            this.into = into;
        }

        @Override
        public void write(int b) throws IOException {
            into.write(b);
            bytes++;
        }

        @Override
        public void write(byte[] buffer, int offset, int length) throws IOException {
            into.write(buffer, offset, length);
            bytes += length;
        }
    }
}
