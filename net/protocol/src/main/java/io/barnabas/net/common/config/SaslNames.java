package io.barnabas.net.common.config;

import java.util.Set;

/** The names of the SASL mechanisms that a node knows. */
public final class SaslNames {

    public static final String PLAIN = "PLAIN";
    public static final String OAUTHBEARER = "OAUTHBEARER";
    public static final String GSSAPI = "GSSAPI";
    public static final Set<String> ALL = Set.of("SCRAM-SHA-256", "SCRAM-SHA-512", PLAIN, OAUTHBEARER, GSSAPI);

    private SaslNames() {}
}
