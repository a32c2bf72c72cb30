package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.login.Validity;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.tls.ListenerTls;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The security settings of a listener.
 *
 * @param tls encrypts the connections; empty for plain text
 * @param mechanisms the SASL mechanisms; empty when clients need not log in
 * @param control the permissions of clients
 * @param quotas the quotas of clients
 * @param clockMs the cluster's time, by which client certificates expire
 */
public record ListenerSecurity(
        Optional<ListenerTls> tls,
        Optional<Mechanisms> mechanisms,
        AccessControl control,
        ClientQuotas quotas,
        LongSupplier clockMs) {

    /** Creates the settings of a listener without a cluster, where time stands still. */
    public ListenerSecurity(
            Optional<ListenerTls> tls, Optional<Mechanisms> mechanisms, AccessControl control, ClientQuotas quotas) {
        this(tls, mechanisms, control, quotas, () -> 0);
    }

    /** No encryption, authentication, access control or quotas. */
    public static final ListenerSecurity NONE = new ListenerSecurity(
            Optional.empty(),
            Optional.empty(),
            new AccessControl(AccessControl.Settings.NONE, () -> AccessRules.NONE),
            ClientQuotas.NONE);

    /** Returns the login state of a new connection. */
    Login newLogin(Optional<SslHandler> handler) {
        return mechanisms
                .map(Login::by)
                .orElseGet(() -> Login.known(
                        () -> handler.map(encrypted -> tls.orElseThrow().principal(encrypted))
                                .orElse(ListenerTls.ANONYMOUS),
                        handler.<Validity>map(encrypted -> new CertificateValidity(encrypted, clockMs))
                                .orElse(Validity.ALWAYS)));
    }
}
