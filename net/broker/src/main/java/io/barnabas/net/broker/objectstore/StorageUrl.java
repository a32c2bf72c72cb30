package io.barnabas.net.broker.objectstore;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of an object store: {@code s3://BUCKET[/PREFIX][?endpoint=URL&region=NAME]}, {@code file:///DIRECTORY} or an
 * absolute path. Two spellings of one address are equal. No message repeats the text, which may have a secret by mistake.
 */
public final class StorageUrl {
    private static final String FORMS = "s3://BUCKET/PREFIX or file:///DIRECTORY";
    private static final String NO_CREDENTIALS =
            "credentials do not belong in the storage URL: set AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY in the environment, or use a profile or a role";
    private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*):(/.*)");
    private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{1,254}");
    private static final Pattern REGION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");
    private static final Pattern SECRET = Pattern.compile("key|secret|token|password|credential|signature");
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");

    /** S3 allows 1,024 bytes for a key, of which the prefix is only the start. */
    private static final int MAX_LENGTH = 600;

    private final @Nullable S3Bucket bucket;

    /** The prefix in the bucket or the directory, with a slash before each name; empty for the top. */
    private final String path;

    private StorageUrl(@Nullable S3Bucket bucket, String path) {
        this.bucket = bucket;
        this.path = path;
    }

    /** Reads an address, or throws an {@link IllegalArgumentException} whose message names the cause. */
    public static StorageUrl parse(String text) {
        String url = text.replace("\uFEFF", "").strip();
        require(url.length() <= MAX_LENGTH, "the storage URL is longer than " + MAX_LENGTH + " characters");
        require(url.chars().noneMatch(Character::isISOControl), "the storage URL has a control character");
        if (url.startsWith("/")) {
            return new StorageUrl(null, normalised(url));
        }
        Matcher parts = SCHEME.matcher(url);
        require(parts.matches(), "a storage URL must be " + FORMS + "; a plain path must be absolute");
        String scheme = parts.group(1).toLowerCase(Locale.ROOT);
        return switch (scheme) {
            case "s3", "s3a" -> s3(parts.group(2));
            case "file" -> file(parts.group(2));
            case "gs", "gcs" ->
                throw new IllegalArgumentException("Google Cloud Storage cannot be a cluster's storage.url, because its"
                        + " S3 API does not enforce If-Match on writes. To restore a backup that was copied there, use"
                        + " s3://BUCKET/PREFIX?endpoint=https://storage.googleapis.com");
            case "http", "https" ->
                throw new IllegalArgumentException(
                        "specify the server's address as the endpoint of an S3 URL: s3://BUCKET/PREFIX?endpoint="
                                + scheme + "://HOST:PORT");
            default -> throw new IllegalArgumentException("a storage URL must be " + FORMS + ", not " + scheme + "://");
        };
    }

    /** Returns the store. It is not contacted, and its client library not loaded, before the first call. */
    public GuardedStore open() {
        return open(GuardedStore.DEADLINE);
    }

    GuardedStore open(Duration deadline) {
        S3Bucket s3 = bucket;
        if (s3 == null) {
            // A hanging mount would hold a virtual thread's carrier.
            return new GuardedStore(new LazyStore(() -> new DirectoryStore(directory())), deadline);
        }
        String prefix = path.isEmpty() ? "" : path.substring(1) + "/";
        return new GuardedStore(new LazyStore(() -> PrefixedStore.under(new S3Store(s3, deadline), prefix)), deadline);
    }

    /** The last name of the path; empty for the top. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The address of a directory below this one. A store that is opened there never creates that directory. */
    StorageUrl child(String name) {
        return new StorageUrl(bucket, path + "/" + name);
    }

    /** The address without the last name; empty for the top. */
    public Optional<StorageUrl> parent() {
        return path.isEmpty()
                ? Optional.empty()
                : Optional.of(new StorageUrl(bucket, path.substring(0, path.lastIndexOf('/'))));
    }

    boolean isDirectory() {
        return bucket == null;
    }

    Path directory() throws IOException {
        try {
            return Path.of(path.isEmpty() ? "/" : path);
        } catch (InvalidPathException e) {
            throw new IOException("the locale's character set cannot represent " + path + ": set LC_ALL=C.UTF-8", e);
        }
    }

    private static StorageUrl file(String rest) {
        String path = rest.replaceFirst("(?i)^//(localhost)?(?=/)", "");
        require(
                !rest.startsWith("//") || !path.equals(rest),
                "a file URL must have three slashes and no host: file:///DIRECTORY");
        require(!path.contains("?"), "a file URL cannot have parameters; write a ? in a name as %3F");
        return new StorageUrl(null, normalised(decoded(path)));
    }

    private static StorageUrl s3(String rest) {
        require(rest.startsWith("//"), "an S3 URL must have two slashes: s3://BUCKET/PREFIX");
        String[] query = rest.substring(2).split("\\?", 2);
        String[] place = query[0].split("/", 2);
        String name = place[0];
        // A secret key may have slashes.
        require(!name.contains("@") && !(name.contains(":") && rest.contains("@")), NO_CREDENTIALS);
        require(
                !name.contains(":"),
                "an S3 URL must start with the bucket; specify the server as the endpoint:"
                        + " s3://BUCKET/PREFIX?endpoint=http://HOST:PORT");
        require(!name.isEmpty(), "the S3 URL has no bucket; expected s3://BUCKET/PREFIX");
        require(
                BUCKET.matcher(name).matches(),
                "a bucket name must have 2 to 255 characters from a-z, 0-9, '.', '_' and '-'");
        Map<String, String> parameters = parameters(query.length > 1 ? query[1] : "");
        String endpoint = parameters.get("endpoint");
        String region = parameters.get("region");
        require(region == null || REGION.matcher(region).matches(), "the region must be a name such as eu-west-1");
        return new StorageUrl(
                new S3Bucket(name, endpoint == null ? null : endpoint(endpoint), region),
                normalised(place.length > 1 ? decoded(place[1]) : ""));
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : query.split("&", -1)) {
            if (parameter.isBlank()) {
                continue;
            }
            String[] pair = parameter.split("=", 2);
            String name = pair[0].strip().toLowerCase(Locale.ROOT);
            require(!SECRET.matcher(name).find(), NO_CREDENTIALS);
            require(pair.length == 2, "a parameter of an S3 URL must be endpoint=URL or region=NAME");
            require(
                    name.equals("endpoint") || name.equals("region"),
                    "an S3 URL supports the parameters endpoint and region, not " + name);
            require(parameters.put(name, decoded(pair[1]).strip()) == null, "the S3 URL has " + name + " twice");
        }
        return parameters;
    }

    /** Checks and normalises the address of an S3 server. */
    static URI endpoint(String text) {
        require(!text.contains("@"), NO_CREDENTIALS);
        String form = "the endpoint must be http://HOST[:PORT] or https://HOST[:PORT]";
        try {
            URI uri = new URI(text);
            String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            require(scheme.equals("http") || scheme.equals("https"), form);
            require(uri.getHost() != null, form + ", where a host's name has only a-z, 0-9, '.' and '-'");
            require(uri.getPort() <= 65_535 && uri.getPort() != 0, "the endpoint's port must be from 1 to 65535");
            require(uri.getQuery() == null && uri.getFragment() == null, form + "; & separates parameters");
            int port = uri.getPort() == (scheme.equals("http") ? 80 : 443) ? -1 : uri.getPort();
            return new URI(
                    scheme, null, uri.getHost().toLowerCase(Locale.ROOT), port, normalised(uri.getPath()), null, null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(form);
        }
    }

    private static String normalised(String path) {
        StringBuilder names = new StringBuilder();
        for (String name : path.split("/", -1)) {
            require(!name.equals(".."), "the storage URL must not have .. in its path");
            require(name.chars().noneMatch(Character::isISOControl), "the storage URL has a control character");
            if (!name.isEmpty() && !name.equals(".")) {
                names.append('/').append(name);
            }
        }
        return names.toString();
    }

    /** Decodes %XX as UTF-8. Any other percent sign, and a plus, stand for themselves. */
    private static String decoded(String text) {
        return ESCAPES.matcher(text).replaceAll(escapes -> {
            ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().withPrefix("%").parseHex(escapes.group()));
            try {
                return Matcher.quoteReplacement(
                        StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
            } catch (CharacterCodingException e) {
                throw new IllegalArgumentException(
                        "the storage URL's percent-encoding is not UTF-8; write a % in a name as %25", e);
            }
        });
    }

    private static String encoded(String text) {
        StringBuilder encoded = new StringBuilder();
        text.codePoints().forEach(c -> {
            if ("%?#&\uFEFF".indexOf(c) >= 0 || Character.isSpaceChar(c)) {
                byte[] bytes = Character.toString(c).getBytes(StandardCharsets.UTF_8);
                encoded.append(HexFormat.of().withPrefix("%").withUpperCase().formatHex(bytes));
            } else {
                encoded.appendCodePoint(c);
            }
        });
        return encoded.toString();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StorageUrl url && Objects.equals(bucket, url.bucket) && path.equals(url.path);
    }

    @Override
    public int hashCode() {
        return Objects.hash(bucket, path);
    }

    /** The canonical form, which {@link #parse} reads. */
    @Override
    public String toString() {
        if (bucket == null) {
            return "file://" + (path.isEmpty() ? "/" : encoded(path));
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (bucket.endpoint() != null) {
            query.add("endpoint=" + encoded(bucket.endpoint().toString()));
        }
        if (bucket.region() != null) {
            query.add("region=" + bucket.region());
        }
        return "s3://" + bucket.name() + encoded(path) + query;
    }
}
