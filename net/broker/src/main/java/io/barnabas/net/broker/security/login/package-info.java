/**
 * Authentication of clients by SASL: with passwords, whose SCRAM credentials are in the metadata, with signed tokens,
 * delegation tokens or Kerberos tickets.
 */
@NullMarked
package io.barnabas.net.broker.security.login;

import org.jspecify.annotations.NullMarked;
