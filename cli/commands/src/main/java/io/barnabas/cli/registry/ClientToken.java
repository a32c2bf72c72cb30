package io.barnabas.cli.registry;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.jspecify.annotations.Nullable;

/** The OAuth token of a Kafka client's settings. Kafka's own login fetches it at the first use, and renews it before it expires. */
final class ClientToken implements AutoCloseable {

    private static final String MECHANISM = OAuthBearerLoginModule.OAUTHBEARER_MECHANISM;

    private final Map<String, Object> settings;
    private @Nullable LoginManager login;

    ClientToken(Map<String, Object> settings) {
        this.settings = settings;
    }

    boolean isConfigured() {
        return String.valueOf(settings.get(SaslConfigs.SASL_MECHANISM)).strip().equals(MECHANISM);
    }

    String current() {
        if (login == null) {
            login = logIn();
        }
        // During a renewal, there are two.
        return login.subject().getPrivateCredentials(OAuthBearerToken.class).stream()
                .max(Comparator.comparingLong(OAuthBearerToken::lifetimeMs))
                .orElseThrow(
                        () -> new CommandFailedException("the login module in sasl.jaas.config gives no OAuth token"))
                .value();
    }

    private LoginManager logIn() {
        try {
            Map<String, Object> parsed = new HashMap<>(settings);
            parsed.putAll(new ConfigDef()
                    .withClientSaslSupport()
                    .withClientSslSupport()
                    .parse(settings));
            return LoginManager.acquireLoginManager(
                    JaasContext.loadClientContext(parsed), MECHANISM, OAuthBearerRefreshingLogin.class, parsed);
        } catch (LoginException | KafkaException | IllegalArgumentException e) {
            throw new CommandFailedException(
                    "cannot get an OAuth token for the schema registry: " + Failures.line(e), e);
        }
    }

    @Override
    public void close() {
        if (login != null) {
            login.release();
            login = null;
        }
    }
}
