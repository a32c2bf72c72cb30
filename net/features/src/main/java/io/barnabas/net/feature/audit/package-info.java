/** The audit trail: who has changed what. {@code ChangeLog} records the entries, and every node stores all of them. */
@NullMarked
package io.barnabas.net.feature.audit;

import org.jspecify.annotations.NullMarked;
