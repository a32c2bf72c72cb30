package io.barnabas.net.tls;

import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.text.Causes;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The key store and the trust store of a listener, from which its TLS context is made. */
final class KeyStores {
    private static final ConfigDef KEYS = new ConfigDef().withClientSslSupport();

    private final Map<String, Object> settings;
    private final ClientAuth clientAuth;

    KeyStores(Map<String, String> settings, ClientAuth clientAuth) {
        this.settings = KEYS.parse(settings);
        this.clientAuth = clientAuth;
    }

    List<Path> files() {
        return Stream.of(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                .map(settings::get)
                .filter(Objects::nonNull)
                .map(file -> Path.of((String) file))
                .toList();
    }

    /** Returns the TLS context with the listener's own chain, and the certificates of the trust store. */
    RenewedContext.Loaded load() throws IOException {
        String location = (String) settings.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
        if (location == null) {
            throw new IOException("ssl.keystore.location is missing, so the listener has no certificate");
        }
        Path identity = Path.of(location);
        boolean isPem = PemIdentity.isPem(identity);
        try (DefaultSslEngineFactory stores = new DefaultSslEngineFactory()) {
            stores.configure(forStores(isPem));
            PemIdentity own = isPem
                    ? PemIdentity.read(identity, identity, password(SslConfigs.SSL_KEY_PASSWORD_CONFIG))
                    : fromStore(stores.keystore());
            SslContextBuilder builder = SslContextBuilder.forServer(own.key(), own.chain())
                    .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK)
                    .protocols(strings(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG))
                    .clientAuth(clientAuth);
            List<String> ciphers = strings(SslConfigs.SSL_CIPHER_SUITES_CONFIG);
            if (!ciphers.isEmpty()) {
                builder.ciphers(ciphers);
            }
            List<X509Certificate> trusted = List.of();
            if (stores.truststore() != null) {
                trusted = List.of(certificates(stores.truststore()));
                builder.trustManager(trusted);
            }
            return new RenewedContext.Loaded(builder.build(), own.chain(), new TrustedCas(trusted), false);
        } catch (GeneralSecurityException | KafkaException e) {
            throw new IOException("the files of ssl.* cannot be used: " + Causes.message(Causes.root(e)), e);
        }
    }

    /**
     * Returns the settings for Kafka's classes, which read key stores and trusted certificates. Whether a file is PEM is
     * told by its content, not by the settings.
     */
    private Map<String, Object> forStores(boolean isPem) throws IOException {
        Map<String, Object> read = new HashMap<>(settings);
        if (isPem) {
            read.keySet()
                    .removeIf(key -> key.startsWith("ssl.keystore.") || key.equals(SslConfigs.SSL_KEY_PASSWORD_CONFIG));
        } else {
            read.computeIfPresent(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, KeyStores::typeOfStore);
        }
        Object trusted = settings.get(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        if (trusted != null && !PemIdentity.isPem(Path.of((String) trusted))) {
            read.computeIfPresent(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, KeyStores::typeOfStore);
        }
        return read;
    }

    /** Replaces the type PEM, for a file that is not PEM, by JKS: as JKS, Java opens both JKS and PKCS#12 stores. */
    private static Object typeOfStore(String key, Object named) {
        return DefaultSslEngineFactory.PEM_TYPE.equals(named) ? "JKS" : named;
    }

    private PemIdentity fromStore(KeyStore store) throws GeneralSecurityException, IOException {
        Optional<char[]> password = password(SslConfigs.SSL_KEY_PASSWORD_CONFIG)
                .or(() -> password(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG));
        return PemIdentity.of(store, password);
    }

    private Optional<char[]> password(String key) {
        return Optional.ofNullable((Password) settings.get(key))
                .map(password -> password.value().toCharArray());
    }

    @SuppressWarnings("unchecked") // the definition of the key says so
    private List<String> strings(String key) {
        List<String> values = (List<String>) settings.get(key);
        return values == null ? List.of() : values;
    }

    private static X509Certificate[] certificates(KeyStore store) throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                found.add(certificate);
            }
        }
        return found.toArray(X509Certificate[]::new);
    }
}
