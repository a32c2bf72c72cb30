/** The decisions about logins. {@link TokenRule} turns the claims of a token into a user. */
@NullMarked
package io.barnabas.net.broker.security.login.rules;

import org.jspecify.annotations.NullMarked;
