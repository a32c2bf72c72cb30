/** Decides which users, ACLs, quotas, group settings and offsets a link sets or removes, and which it must leave alone. */
@NullMarked
package io.barnabas.net.feature.copy.link.sync.rules;

import org.jspecify.annotations.NullMarked;
