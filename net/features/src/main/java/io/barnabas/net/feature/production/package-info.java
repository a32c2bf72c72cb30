/**
 * The check whether a cluster is set up for production. The health verdict says whether it works now; this says what a failure
 * would do to it.
 */
@NullMarked
package io.barnabas.net.feature.production;

import org.jspecify.annotations.NullMarked;
