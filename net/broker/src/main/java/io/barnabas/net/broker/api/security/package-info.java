/** Handlers of logins, access rules, credentials and quotas. */
@NullMarked
package io.barnabas.net.broker.api.security;

import org.jspecify.annotations.NullMarked;
