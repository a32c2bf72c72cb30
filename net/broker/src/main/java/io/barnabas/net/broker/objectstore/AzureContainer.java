package io.barnabas.net.broker.objectstore;

import static io.barnabas.net.broker.objectstore.StorageUrl.require;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A container of Azure Blob Storage. The endpoint is null for an account at its usual host in the public cloud. */
record AzureContainer(String account, String name, @Nullable URI endpoint) implements Bucket {
    static final String FORM = "azure://ACCOUNT/CONTAINER/PREFIX";

    /** The host of an account: its name, a DNS zone or "privatelink", the API, and the cloud's domain. */
    static final Pattern HOST =
            Pattern.compile("(?i)([a-z0-9]+)(\\.[a-z0-9]+)?\\.(?:blob|dfs)\\.((?:core|storage)\\.[a-z0-9.-]+)");

    private static final Pattern ACCOUNT = Pattern.compile("[a-z0-9]{3,24}");
    private static final Pattern NAME = Pattern.compile("(?!.*--)[a-z0-9][a-z0-9-]{1,61}[a-z0-9]");

    /** @param accountOrHost the account's name, or its host for either API */
    static AzureContainer of(String accountOrHost, String name, @Nullable URI endpoint) {
        String given = accountOrHost.toLowerCase(Locale.ROOT);
        Matcher host = HOST.matcher(given);
        String account = host.matches() ? host.group(1) : given;
        require(
                ACCOUNT.matcher(account).matches(),
                "a storage account's name must have 3 to 24 letters and digits; expected " + FORM
                        + ", with ?endpoint=URL for another server");
        require(!name.isEmpty(), "the Azure URL has no container; expected " + FORM);
        require(
                NAME.matcher(name).matches(),
                "a container's name must have 3 to 63 characters from a-z and 0-9, with single hyphens between them");
        // The library would take the path for the container.
        require(
                endpoint == null || endpoint.getPath().isEmpty() || endpoint.getPort() > 0,
                "an Azure endpoint can have a path only with a port other than 80 or 443: http://HOST:PORT/ACCOUNT");
        URI server = endpoint == null && host.matches()
                ? StorageUrl.endpoint(
                        "https://" + given.replaceFirst("\\.dfs\\.", ".blob.").replace(".privatelink.", "."))
                : endpoint;
        return new AzureContainer(account, name, usualServer(account).equals(server) ? null : server);
    }

    private static URI usualServer(String account) {
        return URI.create("https://" + account + ".blob.core.windows.net");
    }

    URI server() {
        return endpoint == null ? usualServer(account) : endpoint;
    }

    @Override
    public ObjectStore open(String prefix, Duration deadline) throws IOException {
        return new AzureStore(this, prefix);
    }

    @Override
    public String readerLocation() {
        String host = server().getHost();
        return "abfss://" + name + "@"
                + (HOST.matcher(host).matches() ? host : usualServer(account).getHost())
                        .replaceFirst("\\.blob\\.", ".dfs.");
    }

    @Override
    public Map<String, String> readerSettings() {
        return Map.of("adls.account-name", account);
    }

    @Override
    public String url(String path) {
        return "azure://" + account + "/" + name + path + StorageUrl.query(endpoint, null);
    }
}
