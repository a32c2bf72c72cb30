package io.barnabas.net.broker.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Session;
import io.barnabas.net.broker.http.SingleSignOn.Attempt;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.LoginAudit;
import io.barnabas.net.broker.security.login.LoginFailedException;
import io.barnabas.net.common.text.Causes;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The routes by which the console signs a user in and out. They lie beside its first page, which gives the cookies their path. */
record SessionPage(Optional<HttpLogins> logins, Cookies cookies) implements Page {

    static final String PATH = "/session";
    private static final String SIGN_ON_PATH = "/session-oidc";

    /** The time that a user has to sign in at the provider. */
    private static final Duration SIGN_ON_TIMEOUT = Duration.ofMinutes(15);

    /**
     * The state of a visitor.
     *
     * @param required whether users must sign in
     * @param user null while nobody is signed in
     * @param expiresMs null without a session
     */
    record State(
            boolean required,
            boolean singleSignOn,
            @Nullable String user,
            List<String> groups,
            @Nullable Long expiresMs) {}

    @Override
    public boolean isPublic() {
        return true;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, InterruptedException {
        return switch (request.method().name() + " " + request.path()) {
            case "GET " + PATH -> Reply.json(ReportJson.write(state(request)));
            case "POST " + PATH -> {
                ObjectNode body = request.json();
                yield signedIn(
                        request, required().signIn(text(body, "user"), text(body, "password"), request.remote()));
            }
            case "DELETE " + PATH -> {
                required().signOut(request.headers());
                yield new Reply.WithHeaders(Reply.json("{}"), cookies.set(request, Cookies.SESSION, "", Duration.ZERO));
            }
            case "POST " + SIGN_ON_PATH -> {
                try {
                    yield signOn(request);
                } catch (LoginFailedException e) {
                    LoginAudit.refused(request.remote(), Causes.message(e));
                    throw new RefusedException(401, Causes.message(e));
                } catch (RefusedException e) {
                    LoginAudit.signOnFailed(request.remote(), e.status(), Causes.message(e));
                    throw e;
                }
            }
            default ->
                throw new RefusedException(404, "there is nothing at " + request.method() + " " + request.path());
        };
    }

    private State state(PageRequest request) {
        return new State(
                logins.isPresent(),
                logins.flatMap(HttpLogins::signOn).isPresent(),
                request.principal().equals(Identity.ANONYMOUS.principal())
                        ? null
                        : request.user().name(),
                request.user().groupNames(),
                logins.flatMap(known -> known.sessionOf(request.headers()))
                        .map(Session::expiresMs)
                        .orElse(null));
    }

    private HttpLogins required() throws RefusedException {
        return logins.orElseThrow(
                () -> new RefusedException(409, "this cluster has no authentication, so nobody signs in"));
    }

    private static String text(ObjectNode body, String field) throws RefusedException {
        if (!body.path(field).isTextual() || body.path(field).asText().isEmpty()) {
            throw new RefusedException(400, "the field '" + field + "' is missing");
        }
        return body.path(field).asText();
    }

    private Reply.WithHeaders signedIn(PageRequest request, String secret) throws RefusedException {
        return new Reply.WithHeaders(
                Reply.json("{}"),
                cookies.set(request, Cookies.SESSION, secret, required().sessionTimeout()));
    }

    /** Only the browser knows the console's address behind a proxy, so both steps have it in their body. */
    private Reply signOn(PageRequest request) throws RefusedException, LoginFailedException, InterruptedException {
        SingleSignOn provider = required()
                .signOn()
                .orElseThrow(() -> new RefusedException(409, "single sign-on needs the setting http.oidc.client.id"));
        ObjectNode body = request.json();
        URI console = URI.create(text(body, "redirectUri"));
        if (!body.has("code")) {
            Attempt attempt = Attempt.create();
            return new Reply.WithHeaders(
                    Reply.json(ReportJson.write(
                            Map.of("url", provider.begin(attempt, console).toString()))),
                    cookies.set(request, Cookies.SIGN_ON, attempt.cookie(), SIGN_ON_TIMEOUT));
        }
        String state = text(body, "state");
        Attempt attempt = cookies.read(request.headers(), Cookies.SIGN_ON).stream()
                .flatMap(cookie -> Attempt.parse(cookie).stream())
                .filter(begun -> begun.state().equals(state))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        401, "this sign-in has expired, or was begun in another browser or tab; try again"));
        Reply.WithHeaders reply =
                signedIn(request, required().signIn(provider.finish(attempt, text(body, "code"), console)));
        reply.headers().add(cookies.set(request, Cookies.SIGN_ON, "", Duration.ZERO));
        return reply;
    }
}
