package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** An object store in an S3 bucket. */
final class S3Store implements ObjectStore {
    /** The most entries of one directory that are held in the heap. */
    private static final int MAX_LISTED = 1_000_000;

    /** The most entries that a listing passes to its filter: twice as many as a manifest can list. */
    private static final int MAX_SEEN = 4_000_000;

    /** The storage classes whose objects can always be read. Other servers have archive classes with names of their own. */
    private static final Set<String> ONLINE_CLASSES = Set.of(
            "STANDARD", "STANDARD_IA", "ONEZONE_IA", "REDUCED_REDUNDANCY", "GLACIER_IR", "EXPRESS_ONEZONE", "OUTPOSTS");

    private final String bucket;
    private final Duration deadline;
    private final S3Client client;

    /** Whether the server has shown that it needs the ETag in If-Match without its quotes. */
    private volatile boolean needsBareETags;

    private interface Work<T> {
        T run() throws IOException;
    }

    /** @param deadline the time for an upload, as {@link GuardedStore#timeFor} extends it; sockets have no write timeout */
    S3Store(S3Bucket bucket, Duration deadline) throws IOException {
        this.deadline = deadline;
        this.bucket = bucket.name();
        this.client = explaining(() -> S3Clients.create(bucket, System::getenv, new S3Credentials()));
    }

    @Override
    public void put(String key, Content content) throws IOException {
        explaining(() -> upload(PutObjectRequest.builder(), key, content));
    }

    /**
     * HTTP and Cloudflare R2 require the quotes of an ETag in If-Match, while DigitalOcean Spaces and some releases of
     * Ceph refuse them. The other form is tried only after the server has refused the ETag that the object still has, so a
     * server that would ignore that form never receives it.
     */
    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        if (version.isEmpty()) {
            return uploadIf(PutObjectRequest.builder().ifNoneMatch("*"), key, bytes)
                    .version();
        }
        boolean isBare = needsBareETags;
        Conditional first = uploadIf(matching(version.get(), isBare), key, bytes);
        if (!first.isMismatch() || !get(key).map(Versioned::version).equals(version)) {
            return first.version();
        }
        Optional<String> written =
                uploadIf(matching(version.get(), !isBare), key, bytes).version();
        if (written.isPresent()) {
            needsBareETags = !isBare;
        }
        return written;
    }

    private static PutObjectRequest.Builder matching(String eTag, boolean isBare) {
        return PutObjectRequest.builder().ifMatch(isBare ? eTag.replace("\"", "") : eTag);
    }

    /**
     * The result of a conditional write.
     *
     * @param version the new version; empty when nothing was written
     * @param isMismatch whether the server answered 412 Precondition Failed
     */
    private record Conditional(Optional<String> version, boolean isMismatch) {}

    private Conditional uploadIf(PutObjectRequest.Builder condition, String key, byte[] bytes) throws IOException {
        return explaining(() -> {
            try {
                String eTag = upload(condition, key, Content.of(bytes)).eTag();
                return new Conditional(Optional.of(version(eTag)), false);
            } catch (S3Exception e) {
                // 409: two conditional writes crossed.
                if (e.statusCode() == 412 || e.statusCode() == 409 || S3Errors.isMissingObject(e)) {
                    return new Conditional(Optional.empty(), e.statusCode() == 412);
                }
                throw e;
            }
        });
    }

    /** The server checks the MD5 sum, on whose strength the local copy is deleted. */
    private PutObjectResponse upload(PutObjectRequest.Builder request, String key, Content content) throws IOException {
        MessageDigest md5 = Transfers.digest("MD5");
        Transfers.copy(key, content, new DigestOutputStream(OutputStream.nullOutputStream(), md5));
        request.bucket(bucket).key(key).contentMD5(Base64.getEncoder().encodeToString(md5.digest()));
        request.overrideConfiguration(call -> call.apiCallTimeout(GuardedStore.timeFor(deadline, content.size())));
        try (Body body = new Body(content)) {
            return client.putObject(
                    request.build(), RequestBody.fromContentProvider(body, content.size(), "application/octet-stream"));
        }
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        return download(() -> GetObjectRequest.builder().key(key), (response, body) -> {
            Long size = response.contentLength();
            // Without a length the body is chunked, and the HTTP client notices when its end is missing.
            byte[] bytes = size == null
                    ? body.readNBytes(Transfers.MAX_SMALL_OBJECT + 1)
                    : Transfers.readSmall(key, body, size);
            Transfers.requireSmall(key, bytes.length);
            return new Versioned(ByteBuffer.wrap(bytes), version(response.eTag()));
        });
    }

    /** A download that is cut off goes on where it was, since objects never change. */
    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        Counting done = new Counting(into);
        // HTTP has no empty range.
        Supplier<GetObjectRequest.Builder> rest = () -> GetObjectRequest.builder()
                .key(key)
                .range(length == 0 ? null : "bytes=" + (position + done.bytes) + "-" + (position + length - 1));
        Optional<Long> read = download(rest, (response, body) -> {
            long from = position + done.bytes;
            String sent = response.contentRange();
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
        T read(GetObjectResponse response, InputStream body) throws IOException;
    }

    /** Reads an object's body; empty when there is no such object. The client's own retries end with the headers. */
    private <T> Optional<T> download(Supplier<GetObjectRequest.Builder> request, BodyReader<T> reader)
            throws IOException {
        return explaining(() -> {
            for (int attempt = 1; ; attempt++) {
                try (ResponseBody body = new ResponseBody(
                        client.getObject(request.get().bucket(bucket).build()))) {
                    T result = reader.read(body.response(), body);
                    body.finish();
                    return Optional.of(result);
                } catch (EOFException e) {
                    if (attempt == S3Clients.ATTEMPTS) {
                        throw e;
                    }
                } catch (S3Exception e) {
                    if (S3Errors.isMissingObject(e)) {
                        return Optional.empty();
                    }
                    if (S3Errors.isArchivedObject(e)) {
                        throw S3Errors.archived(bucket, request.get().build().key());
                    }
                    throw e;
                }
            }
        });
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return explaining(() -> {
            List<Listed> listed = new ArrayList<>();
            ListObjectsV2Request.Builder request = ListObjectsV2Request.builder()
                    .bucket(bucket)
                    .prefix(directory)
                    .startAfter(name.isEmpty() ? null : directory + name)
                    .delimiter("/");
            // Consoles show an empty folder by an object with the folder's name.
            Predicate<Listed> wanted = entry -> !entry.name().isEmpty() && filter.test(entry);
            for (int seen = 0; listed.size() <= MAX_LISTED && seen <= MAX_SEEN; ) {
                ListObjectsV2Response page = client.listObjectsV2(request.build());
                if (page.isTruncated() == null || (page.isTruncated() && page.nextContinuationToken() == null)) {
                    throw new IOException("the server's list of objects is incomplete");
                }
                List<Listed> entries = new ArrayList<>();
                for (S3Object object : page.contents()) {
                    onProgress.run();
                    String storageClass = object.storageClassAsString();
                    entries.add(new Listed(
                            object.key().substring(directory.length()),
                            object.size(),
                            storageClass != null && !ONLINE_CLASSES.contains(storageClass)));
                }
                for (CommonPrefix prefix : page.commonPrefixes()) {
                    entries.add(new Listed(prefix.prefix().substring(directory.length()), 0));
                }
                seen += entries.size();
                entries.stream().filter(wanted).forEach(listed::add);
                if (!page.isTruncated()) {
                    return listed;
                }
                request.continuationToken(page.nextContinuationToken());
            }
            throw new IOException("'" + directory + "' has more than " + MAX_LISTED + " entries");
        });
    }

    /** Deletes one by one: servers disagree about the checksum of a bulk deletion, and some have none. */
    @Override
    public void delete(Collection<String> keys) throws IOException {
        explaining(() -> {
            for (String key : keys) {
                try {
                    client.deleteObject(request -> request.bucket(bucket).key(key));
                } catch (S3Exception e) {
                    if (!S3Errors.isMissingObject(e)) {
                        throw e;
                    }
                }
            }
            return keys;
        });
    }

    private static String version(@Nullable String eTag) throws IOException {
        if (eTag == null) {
            throw new IOException("the response has no ETag; is the endpoint an S3 server?");
        }
        return eTag;
    }

    private <T> T explaining(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (ArchivedObjectException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw S3Errors.explained(bucket, e);
        }
    }

    /** A request's body, which the client opens anew for the signature and for each attempt, and does not always close. */
    private static final class Body implements ContentStreamProvider, Closeable {
        private final Content content;
        private InputStream current = InputStream.nullInputStream();

        Body(Content content) {
            this.content = content;
        }

        @Override
        public InputStream newStream() {
            try {
                current.close();
                current = content.open();
                return current;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            current.close();
        }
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
