/** Authorization: the permissions that request handlers check, and their evaluation by the cluster's access rules (ACLs). */
@NullMarked
package io.barnabas.net.broker.security.access;

import org.jspecify.annotations.NullMarked;
