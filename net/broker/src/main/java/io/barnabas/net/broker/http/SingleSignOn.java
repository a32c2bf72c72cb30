package io.barnabas.net.broker.http;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCScopeValue;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.barnabas.net.broker.security.login.HttpSignIn;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.LoginFailedException;
import io.barnabas.net.broker.security.login.Tokens;
import io.barnabas.net.broker.security.login.rules.TokenRule;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * The client of an OpenID Connect provider: the authorization code flow with PKCE. A node keeps nothing between the two steps, so the
 * user may return to another one.
 */
final class SingleSignOn {

    private static final int TIMEOUT_MS = 5_000;

    /** Anybody can begin a sign-in, so only a few may wait for the provider at a time. */
    private final Semaphore turns = new Semaphore(16);

    private final Issuer issuer;
    private final HttpSignIn.Client client;
    private final Tokens tokens;

    /** The secrets of one sign-in, which the user's browser keeps in a cookie. */
    record Attempt(String state, String nonce, String verifier) {

        static Attempt create() {
            return new Attempt(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
        }

        static Optional<Attempt> parse(String cookie) {
            String[] parts = cookie.split("\\.", -1);
            return parts.length == 3 ? Optional.of(new Attempt(parts[0], parts[1], parts[2])) : Optional.empty();
        }

        String cookie() {
            return state + "." + nonce + "." + verifier;
        }
    }

    private interface Call<T> {
        T run(OIDCProviderMetadata provider) throws IOException, GeneralException, RefusedException;
    }

    SingleSignOn(String issuer, HttpSignIn.Client client, Tokens tokens) {
        this.issuer = new Issuer(TokenRule.issuers(issuer).getFirst());
        this.client = client;
        this.tokens = tokens;
    }

    /** Returns the provider's address at which the user signs in. The provider accepts only a registered {@code console}. */
    URI begin(Attempt attempt, URI console) throws RefusedException {
        Scope scope = new Scope(client.scopes().toArray(String[]::new));
        scope.add(OIDCScopeValue.OPENID);
        return ask(provider -> new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, new ClientID(client.id()), console)
                .endpointURI(provider.getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
                .build()
                .toURI());
    }

    /** Exchanges the code with which the user has returned for an ID token, and returns its user. */
    Identity finish(Attempt attempt, String code, URI console) throws RefusedException, LoginFailedException {
        AuthorizationGrant grant =
                new AuthorizationCodeGrant(new AuthorizationCode(code), console, new CodeVerifier(attempt.verifier()));
        String idToken = ask(provider -> {
            HTTPRequest request = tokenRequest(provider, grant).toHTTPRequest();
            request.setConnectTimeout(TIMEOUT_MS);
            request.setReadTimeout(TIMEOUT_MS);
            request.setFollowRedirects(false);
            TokenResponse response = OIDCTokenResponseParser.parse(request.send());
            if (response instanceof OIDCTokenResponse granted
                    && granted.getOIDCTokens().getIDTokenString() != null) {
                return granted.getOIDCTokens().getIDTokenString();
            }
            throw new RefusedException(
                    401,
                    "the sign-in provider has issued no ID token"
                            + (response instanceof TokenErrorResponse refused
                                    ? " (" + refused.getErrorObject().getCode() + ")"
                                    : "")
                            + "; try again, and check http.oidc.client.id and http.oidc.client.secret");
        });
        return tokens.ofIdToken(idToken, client.id(), attempt.nonce()).identity();
    }

    private TokenRequest tokenRequest(OIDCProviderMetadata provider, AuthorizationGrant grant) {
        ClientID id = new ClientID(client.id());
        if (client.secret().isEmpty()) {
            return new TokenRequest.Builder(provider.getTokenEndpointURI(), id, grant).build();
        }
        Secret secret = new Secret(client.secret().get());
        List<ClientAuthenticationMethod> methods = provider.getTokenEndpointAuthMethods();
        ClientAuthentication login = methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(id, secret)
                : new ClientSecretPost(id, secret);
        return new TokenRequest.Builder(provider.getTokenEndpointURI(), login, grant).build();
    }

    /** Asks the provider for its addresses each time, so that a user is not sent to one that is down. */
    private <T> T ask(Call<T> call) throws RefusedException {
        if (!turns.tryAcquire()) {
            throw new RefusedException(503, "too many sign-ins wait for the provider; try again");
        }
        try {
            return call.run(OIDCProviderMetadata.resolve(issuer, TIMEOUT_MS, TIMEOUT_MS));
        } catch (IOException e) {
            throw new RefusedException(
                    503, "the sign-in provider " + issuer + " does not respond: " + Causes.message(e));
        } catch (GeneralException e) {
            throw new RefusedException(
                    502, "the answer of the sign-in provider " + issuer + " is not valid: " + Causes.message(e));
        } finally {
            turns.release();
        }
    }
}
