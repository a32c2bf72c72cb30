/** Share groups (KIP-932), which read a topic as a queue. Start at {@link ShareFeature}. */
@NullMarked
package io.barnabas.net.feature.share;

import org.jspecify.annotations.NullMarked;
