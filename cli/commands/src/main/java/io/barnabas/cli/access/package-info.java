/** Commands about users, access rules and quotas. */
@NullMarked
package io.barnabas.cli.access;

import org.jspecify.annotations.NullMarked;
