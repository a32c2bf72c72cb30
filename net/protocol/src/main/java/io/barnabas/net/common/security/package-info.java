/** ACLs, quotas and PEM files, as nodes and commands both read them. */
@NullMarked
package io.barnabas.net.common.security;

import org.jspecify.annotations.NullMarked;
